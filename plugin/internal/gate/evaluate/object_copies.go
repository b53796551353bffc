package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

// targetOf names the management cluster of a change in reports and approvals. A further definition is named by its
// own folder, so that it gets an approval of its own.
func targetOf(mgmt management.Cluster, c *objectChange) string {
	if c.otherCopy != nil {
		return c.otherCopy.Target.String()
	}
	return mgmt.Scope.Folder
}

// targetOfFirstCopy returns "" unless an object has further definitions. The first then needs a target in its
// approval too, since an empty target matches every management cluster.
func targetOfFirstCopy(mgmt management.Cluster, ref model.Reference) string {
	if len(mgmt.Scope.OtherCopies(ref)) == 0 {
		return ""
	}
	return mgmt.Scope.Outcome(ref).Target.String()
}
