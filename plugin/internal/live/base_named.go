package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// readByName reads the named objects into r. The id of its "not evaluated" note decides whether a forbidden read
// blocks the gate. forAdvisories are further objects that only advisories need, which say so if one is missing.
func readByName(ctx context.Context, c *source.Cluster, desired *model.Snapshot, named, forAdvisories []model.Reference, r *source.Reading) error {
	listed := r.Snapshot()
	parts := kinds.NewRequired(kinds.ObjectsWithParts(desired, listed))
	isPartOfLive := func(ownerMatches func(*model.Object) bool) func(model.Reference) bool {
		required := kinds.NewRequired(lists.Filter(kinds.ObjectsWithParts(listed), ownerMatches))
		return func(ref model.Reference) bool {
			_, isInInput := desired.Get(ref.GroupKind, ref.Namespace, ref.Name)
			return !isInInput && required.Has(ref)
		}
	}
	// Whether such a pool rolls shows without the templates that the change leaves alone. They only tell whether
	// new machines can start. The verdict of a MachinePool, however, depends on its infrastructure.
	isUneditedPart := isPartOfLive(func(o *model.Object) bool {
		return kinds.HasVerdict(o.GroupKind()) && o.GroupKind() != model.MachinePoolKind
	})
	// No rule needs what HyperShift generates for a hosted cluster.
	isGenerated := isPartOfLive(pools.Hosted)

	isNamed := lists.Set(named)
	named = slices.Concat(named, lists.Filter(forAdvisories, func(ref model.Reference) bool { return !isNamed[ref] }))

	noteID := func(ref model.Reference) string {
		switch isPart := parts.RoleOf(ref) != kinds.Unrelated; {
		case isPart && !kinds.IsMachineAPIGroup(ref.Group): // Our roles cannot cover a provider's own API group.
			return "provider-group"
		case !isNamed[ref], isUneditedPart(ref), !isPart && kinds.IsOptionalInBase(ref.GroupKind):
			return evidence.OptionalRead
		}
		return source.TemplateEvidence
	}
	named = lists.Filter(named, func(ref model.Reference) bool { return !isGenerated(ref) })
	for _, refs := range lists.GroupBy(named, noteID) {
		more, err := c.FollowAll(ctx, refs, noteID(refs[0]))
		if err != nil {
			return err
		}
		r.Add(more)
	}
	return nil
}
