package checkrun

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// repairNotes returns notes about the units (such as Kustomizations) that do not build in the base
// revision. Each is compared with the last commit in which it did, if there is one.
func repairNotes(repairs []pipeline.Repair, gaps []evaluate.Gap) []string {
	type searchResult struct {
		search pipeline.Search
		commit string
	}

	shown := lists.Filter(repairs, func(r pipeline.Repair) bool { return needsRepairNote(r, gaps) })
	groups := lists.GroupBy(shown, func(r pipeline.Repair) searchResult { return searchResult{r.Search, r.Commit} })
	return lists.Map(groups, repairNote)
}

// needsRepairNote is false for a unit that never built and does not fail the check.
func needsRepairNote(r pipeline.Repair, gaps []evaluate.Gap) bool {
	if !r.Unit.SelectedOnEitherSide() || r.Unit.Excluded {
		return false
	}
	if r.Search != pipeline.NeverBuilt {
		return true
	}
	return slices.ContainsFunc(gaps, func(g evaluate.Gap) bool { return g.Blocks() && g.Unit.SameAs(r.Unit.Unit) })
}

// repairNote describes repairs whose searches ended alike.
func repairNote(repairs []pipeline.Repair) string {
	names := lists.Distinct(lists.Map(repairs, func(r pipeline.Repair) string { return r.Unit.String() }))
	start := "The build of " + lists.JoinAtMost(names, maxNamesInMessage) + " fails in the base revision"

	switch repairs[0].Search {
	case pipeline.Found:
		return fmt.Sprintf("%s, so the change is compared with the last commit in which the build worked: %s.", start, repairs[0].Commit)
	case pipeline.LimitReached:
		return fmt.Sprintf("%s and in the %d commits before it. To compare with an earlier commit, name that commit with --base-ref.", start, pipeline.SearchLimit)
	case pipeline.CloneEnds:
		return start + ", and this clone lacks the last commit in which the build worked. To compare with that commit, clone with full history (fetch-depth: 0, GIT_DEPTH: 0) and without --filter."
	}
	return start + ", and no earlier commit was found in which the build worked."
}
