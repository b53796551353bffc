package predict

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func pullSecretName(hc *model.Object) string { return hc.Find("spec", "pullSecret", "name").Text() }

// suppliesPullSecret reports whether the manifests have the pull secret for which the observed pool
// (which may be nil) waits. Secrets are not read from a cluster, so only the operator's message shows
// that wait.
func suppliesPullSecret(manifests *model.Snapshot, observed *nodepool.Pool) bool {
	if observed == nil || observed.HostedCluster == nil {
		return false
	}

	name := pullSecretName(observed.HostedCluster)
	if getObject(manifests, nodepool.SecretKind, observed.Namespace, name) == nil {
		return false
	}

	block, _ := observed.Blocked()
	return strings.Contains(block.Message, "pull secret")
}

// notePullSecret adds a not-evaluated note if the change names a new pull secret whose existence cannot
// be checked.
func (p *pool) notePullSecret() {
	if !p.baseIsFromCluster() || p.cluster.before == nil {
		return
	}

	hc := p.cluster.after
	name := pullSecretName(hc)
	if name == pullSecretName(p.cluster.before) || getObject(p.snapshots.manifests, nodepool.SecretKind, hc.Namespace, name) != nil {
		return
	}

	p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
		ID:      "new-pull-secret",
		Object:  p.after.Ref(),
		Because: "the pull secret was not checked, because Secrets are not read from a cluster; if Secret " + name + " does not exist or lacks the key .dockerconfigjson, the HyperShift operator stops reconciling the pool",
		How:     "look for the key with `kubectl describe secret`, or add the Secret with --filename",
	})
}
