package predict

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// noteMissingInputs records what could not be checked, and how the user can supply what is missing, so that
// a pass does not claim too much. The base is the existing state, which the user gives with --base.
func (p *pool) noteMissingInputs() {
	if !p.existenceKnown {
		p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
			ID: "persisted-is-live", Rules: []string{"pin/nodepool-immutable"}, Object: p.after.Ref(),
			Because: "the base has no NodePool of HostedCluster " + clusterName(p.after) + ", so this pool may be new or missing from the base",
			How:     "pass the existing NodePools with --base",
		})
	}

	p.noteMissingConfigMaps()
	p.notePullSecret()

	rules := []string{releaseRefused, aboveCluster, tooFarBehind, littleHeadroom}
	if !p.newVersion.Known {
		p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
			ID: "release-version", Rules: rules, Object: p.after.Ref(), Because: p.newVersion.Basis,
			How: "use a release image with a version tag, or add to --base either the HostedCluster with its status or the pool's token Secret",
		})
	}

	if p.newestSupported.IsZero() && p.mayBeUnsupported() {
		p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
			ID: "release-version", Rules: []string{releaseRefused}, Object: p.after.Ref(),
			Because: "the HyperShift operator's list of supported releases is not in the input",
			How:     "add the output of this command to --base: kubectl get configmap -n hypershift supported-versions -o yaml",
		})
	}

	if p.cluster.version.IsZero() {
		p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
			ID: "release-version", Rules: rules, Object: p.after.Ref(),
			Because: fmt.Sprintf("the version of HostedCluster %s is not in the input", clusterName(p.after)),
			How:     "add the HostedCluster with its status to --base",
		})
	}
}

// mayBeUnsupported reports whether the pool gets a release that only the operator's list of
// supported releases could still refuse.
func (p *pool) mayBeUnsupported() bool {
	if p.oldVersion.Value == p.newVersion.Value {
		return false
	}
	belowCluster := nodepool.Minor(nodepool.Version(p.newVersion.Value)) < nodepool.Minor(p.cluster.version)
	return belowCluster && p.releases().Refusal() == ""
}

// noteMissingConfigMaps adds a note for each newly referenced ConfigMap that the input lacks. If its
// name is misspelled, the predicted rollout never happens.
func (p *pool) noteMissingConfigMaps() {
	if base := p.snapshots.base; base != nil && base.Complete(nodepool.ConfigMapKind, p.after.Namespace) {
		return // a missing ConfigMap is then reported as an error
	}

	for _, ref := range configLists {
		var before []string
		if p.before != nil {
			before = referenceNames(p.before.Get("spec", ref.field))
		}

		for _, name := range referenceNames(p.after.Get("spec", ref.field)) {
			now, old := p.snapshots.afterAndBefore(nodepool.ConfigMapKind, p.after.Namespace, name)
			if now != nil || old != nil {
				continue
			}
			if slices.Contains(before, name) || model.ContainsVariable(name) {
				continue
			}

			p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
				ID: "reference", Object: p.after.Ref(),
				Because: fmt.Sprintf("ConfigMap %s of spec.%s is in neither the input nor the base; if the ConfigMap does not exist, the HyperShift operator stops reconciling the pool", name, ref.field),
				How:     "correct the name, add the ConfigMap's file with --filename, or use --base live",
			})
		}
	}
}
