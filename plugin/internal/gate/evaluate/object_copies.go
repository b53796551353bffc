package evaluate

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// Two folders are evaluated together until something proves that they are two management clusters. The rules then
// see only the first definition of a name, but an edit of another can harm machines too:
//
//	prod/host.yaml      BareMetalHost h1   unchanged
//	staging/host.yaml   BareMetalHost h1   the change edits its image, which needs an approval

// changedOtherCopies lists the changes that changedObjects cannot see.
func changedOtherCopies(mgmt management.Cluster, relations *relations, withoutOutput delivered.UnitsWithoutOutput) []*objectChange {
	var out []*objectChange
	for _, visible := range mgmt.Scope.Outcomes() {
		for _, o := range mgmt.Scope.OtherCopies(visible.Reference) {
			if c := reportableChange(mgmt, o, relations, withoutOutput); c != nil {
				c.otherCopy = o
				out = append(out, c)
			}
		}
	}
	return out
}

func isOtherCopy(mgmt management.Cluster, o *apply.Outcome) bool {
	return o != mgmt.Scope.Outcome(o.Reference)
}

// outcomeOf returns nil for plain manifests, which no unit delivers.
func outcomeOf(mgmt management.Cluster, c *objectChange) *apply.Outcome {
	return cmp.Or(c.otherCopy, mgmt.Scope.Outcome(c.object().Reference()))
}
