package approval

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// collectWithFurtherDefinitions is collect, with a supplement for each manifest that is defined several times. An
// excerpt has the fields of only the first definition, so the approval would otherwise outlast an edit of the second.
// An approval of an earlier release lacks the supplement, and stays valid.
func (s *manifestCollector) collectWithFurtherDefinitions(pool rollout.Rollout) []*excerpt {
	excerpts := s.collect(pool)
	for _, e := range excerpts {
		further := s.asWritten(e.object.Reference()).Further
		if len(further) == 0 {
			continue
		}
		equalCopies := lists.GroupBy(append([]*model.Object{e.object}, further...), func(o *model.Object) string { return o.Value.Canonical(nil) })
		digests := lists.Map(equalCopies, func(same []*model.Object) string { return s.digestWith(pool, same[0]) })
		e.supplements = append(slices.Clip(e.supplements), Supplement{
			Name: "the definitions of " + e.id(), Digest: hash(lists.SortedUnique(digests)...), OnlyIfRecorded: true,
		})
	}
	return excerpts
}

// digestWith returns a digest of the pool's excerpts if one definition applies. It leaves out secret fields.
func (s *manifestCollector) digestWith(pool rollout.Rollout, definition *model.Object) string {
	other := *s
	other.excerpts = nil
	other.manifestAsWritten = func(ref model.Reference) Written {
		if ref == definition.Reference() {
			return Written{Object: definition}
		}
		return s.asWritten(ref)
	}
	return hash(lists.FlatMap(other.collect(pool), func(e *excerpt) []string { return []string{e.id(), e.withoutTokens().source().Digest} })...)
}
