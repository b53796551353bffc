package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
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

// withOtherCopy adds the entry for such a further definition, if it fails the gate. An object has only one approval,
// so if it needs one already, that is extended to this definition.
func withOtherCopy(entries []Change, other Change) []Change {
	if other.needed == nil {
		return entries
	}
	i := slices.IndexFunc(entries, func(e Change) bool { return e.needed != nil && e.object.Reference() == other.object.Reference() })
	if i < 0 {
		return append(entries, other)
	}
	request := entries[i].needed.request
	request.Digest = manifest.Hash(request.Digest, other.needed.request.Digest)
	request.Message += "; in " + other.File + ", " + other.Reason
	entries[i].needed = &neededApproval{request: request, formerFile: entries[i].needed.formerFile}
	return entries
}
