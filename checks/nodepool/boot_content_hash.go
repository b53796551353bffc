package nodepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/content"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// mismatchedContent returns the object whose hash the ignition server has rejected, or nil.
func (f payloadFailure) mismatchedContent() *content.Kind {
	for _, kind := range []*content.Kind{content.PullSecret, content.TrustBundle} {
		if strings.Contains(f.detail, kind.MismatchError) {
			return kind
		}
	}
	return nil
}

// hashMismatchRemedy says what to do if the ignition server's copy of the pull secret or trust bundle does not
// have the hash in a token Secret. tokenName is empty if that Secret is not known. There are two causes:
//
//	The object was edited under its old name.  The hash is old. The server skips the check if there is none.
//	The object got a new name.                 The server's copy is old. Without the hash, nodes would roll onto it.
func (p *Pool) hashMismatchRemedy(kind *content.Kind, tokenName string) string {
	checkCluster := "the conditions of HostedCluster " + p.ClusterName + " show what to fix"
	if p.hasCurrentContentHash(kind, tokenName) {
		return "the ignition server has an old copy of the " + kind.Noun + ", so keep the hash in the token Secret; " + checkCluster
	}

	remedy := "if the " + kind.Noun + " has got a new name, keep its hash, or Nodes roll onto the old content; " + checkCluster + ". " +
		"Only if it was edited under the same name, remove the old hash, which switches off that check until the pool's next payload; " +
		"this updates no Node, but a rollout that is waiting continues"
	if tokenName == "" {
		return remedy + "; the hash is the key " + kind.HashKey + " of the pool's token Secret that reports the error, in the namespace " + p.ControlPlaneNamespace
	}
	removal := `{"data":{"` + kind.HashKey + `":null}}`
	return remedy + "; in the management cluster: " +
		shell.Command("kubectl patch secret %s -n %s -p %s", tokenName, p.ControlPlaneNamespace, removal) + model.ContextFlag(p.Object)
}

// hasCurrentContentHash reports whether a token Secret is known to have the hash of the present content.
func (p *Pool) hasCurrentContentHash(kind *content.Kind, tokenName string) bool {
	token, found := p.Snapshot.Get(SecretKind, p.ControlPlaneNamespace, tokenName)
	if !found || p.HostedCluster == nil {
		return false
	}
	state, _ := kind.Compare(p.Snapshot, p.HostedCluster, token)
	return state == content.Unchanged
}
