package checkrun

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// repairNotes says what the units that do not build in the base were compared with.
func repairNotes(repairs []pipeline.Repair, gaps []evaluate.Gap) []string {
	type ending struct {
		search pipeline.Search
		commit string
	}

	shown := lists.Filter(repairs, func(r pipeline.Repair) bool { return matters(r, gaps) })
	groups := lists.Groups(shown, func(r pipeline.Repair) ending { return ending{r.Search, r.Commit} })
	return lists.Map(groups, repairNote)
}

// matters is false where the history has nothing more to show, and the unit passes without it.
func matters(r pipeline.Repair, gaps []evaluate.Gap) bool {
	if !r.Unit.InScope() || r.Unit.Excluded {
		return false
	}
	if r.Search != pipeline.NeverBuilt {
		return true
	}
	return slices.ContainsFunc(gaps, func(g evaluate.Gap) bool { return g.Blocks() && render.SameUnit(g.Unit.Unit, r.Unit.Unit) })
}

// repairNote describes repairs whose searches ended alike.
func repairNote(repairs []pipeline.Repair) string {
	names := lists.Distinct(lists.Map(repairs, func(r pipeline.Repair) string { return r.Unit.String() }))
	start := "The base does not build " + lists.Few(names, fewNames)

	switch repairs[0].Search {
	case pipeline.Found:
		return fmt.Sprintf("%s, so the change is compared with the last commit that did: %s.", start, repairs[0].Commit)
	case pipeline.LimitReached:
		return fmt.Sprintf("%s, nor do the %d commits before it. To compare with an earlier one, name it with --base-ref.", start, pipeline.SearchLimit)
	case pipeline.CloneEnds:
		return start + ", and this clone lacks the last commit that did. To compare with it, clone with full history (fetch-depth: 0, GIT_DEPTH: 0) and without --filter."
	}
	return start + ", and no earlier commit that did was found."
}
