package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// describeHarm says what happens if a further definition applies, or returns "" if that is harmless. entries are all
// objects of the change. For an edit of staging/kubelet.yaml, the result is like this:
//
//	if this one applies, 2 NodePools roll (data.config changed); it is also defined in prod/kubelet.yaml
func (r definitionReview) describeHarm(o *apply.Outcome, entries []*target.Entry) string {
	if len(r.harmedPools) == 0 {
		return r.otherHarm
	}
	effects := lists.Map(lists.GroupBy(r.harmedPools, predicateOf), describeEffect)
	text := "if this one applies, " + strings.Join(effects, " and ")
	if i := slices.IndexFunc(r.harmedPools, func(p verdict.Pool) bool { return len(editsIn(o, p)) > 0 }); i >= 0 {
		text += " (" + editsIn(o, r.harmedPools[i])[0].Describe() + ")"
	}
	if files := otherDefiningFiles(o, entries); len(files) > 0 {
		text += "; it is also defined in " + lists.JoinAtMost(files, 3)
	}
	return text
}

// predicate ends a sentence about one pool, or about several.
type predicate struct{ singular, plural string }

func predicateOf(p verdict.Pool) predicate {
	switch {
	case p.How == rollout.Deleted:
		return predicate{"may be deleted", "may be deleted"}
	case p.GatedScaleDown != nil:
		return predicate{"may lose machines to a scale-down", "may lose machines to a scale-down"}
	case p.Replaces():
		return predicate{"rolls", "roll"}
	}
	return predicate{"may roll", "may roll"}
}

// describeEffect names a single pool, and counts several. The first of them may belong to another site than the
// edited file, so its name alone would mislead.
func describeEffect(pools []verdict.Pool) string {
	first := pools[0]
	if len(pools) == 1 {
		return verdict.Title(first.Rollout) + " " + predicateOf(first).singular
	}
	noun := first.Kind
	if slices.ContainsFunc(pools, func(p verdict.Pool) bool { return p.Kind != first.Kind }) {
		noun = "pool"
	}
	return plural.Count(len(pools), noun) + " " + predicateOf(first).plural
}

// otherDefiningFiles lists the files of the head that have the other definitions of a name. Those of other targets
// may be for other management clusters, so they are listed only if the definition's own target has none.
func otherDefiningFiles(o *apply.Outcome, entries []*target.Entry) []string {
	fileOf := func(d target.DeliveredObject) string { return d.Origin.File }
	own := fileOf(slices.Concat(o.RenderedInHead, o.RenderedInBase)[0])
	otherFilesOf := func(e *target.Entry) []string {
		return lists.Filter(lists.Map(e.RenderedInHead, fileOf), func(file string) bool { return file != "" && file != own })
	}
	if files := otherFilesOf(o.Whole().Entry); len(files) > 0 {
		return lists.Distinct(files)
	}
	namesakes := lists.Filter(entries, func(e *target.Entry) bool { return e.Reference == o.Reference })
	return lists.Distinct(lists.FlatMap(namesakes, otherFilesOf))
}
