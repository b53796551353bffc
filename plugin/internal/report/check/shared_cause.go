package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// sharedCause is an edit with all pools that roll mainly because of it. The report prints it once, below
// those pools:
//
//	rolls 3 machines: web
//	  spec.template.spec.type cx23 -> cx33 (values.yaml:3:7)
type sharedCause struct {
	edit  mainEdit
	pools []rollout.Rollout
}

// mainEdit describes the first of the edits for which a pool rolls.
type mainEdit struct {
	text string
	at   model.Position
	// via names the ClusterClass variables, patches and templates that carry the edit to the machines.
	via string
	// viaRepeatsText is true if via names only the template whose field the text describes.
	viaRepeatsText bool
}

// sharedCauses groups the affected pools by cause: deletions, then rollouts, then scheduled rollouts.
func (s ClusterSummary) sharedCauses() []sharedCause {
	return slices.Concat(sharedCausesOf(s.PoolsWithAnswer(Deleted)), sharedCausesOf(s.PoolsWithAnswer(rollout.Yes)), sharedCausesOf(s.PoolsWithAnswer(Later)))
}

func sharedCausesOf(pools []rollout.Rollout) []sharedCause {
	return lists.Map(lists.GroupBy(pools, mainEditOf), func(same []rollout.Rollout) sharedCause {
		return sharedCause{edit: mainEditOf(same[0]), pools: same}
	})
}

func mainEditOf(r rollout.Rollout) mainEdit {
	edits := r.Edits()
	if len(edits) == 0 {
		return mainEdit{text: r.Summary()}
	}

	first := edits[0]
	text, via := describeCause(r, first)
	if !isRemoval(r, first) {
		text = r.Summary()
	}
	return mainEdit{text: text, at: first.Position, via: via, viaRepeatsText: isEditOfViaTemplate(first)}
}

// lines follows the cause from the edit to the machine templates. Only -o wide has every detail.
func (c sharedCause) lines(style display.Style) []string {
	var lines []string
	if c.edit.text != "" {
		lines = append(lines, display.Clean(c.edit.text+document.PlaceSuffix(c.edit.at)))
	}
	if c.edit.via != "" && (style.Wide || !c.edit.viaRepeatsText) {
		lines = append(lines, "through "+display.Clean(c.edit.via))
	}
	if style.Wide {
		lines = append(lines, lists.Map(c.editsAfterFirst(), display.Clean)...)
	}

	examples := effectExamples(lists.FlatMap(c.pools, func(r rollout.Rollout) []templateEffect {
		shown := r.Edits()
		if !style.Wide {
			shown = shown[:min(1, len(shown))]
		}
		return templateEffects(r, shown)
	}))
	effects := lists.Map(examples, Fact.String)
	if !style.Wide {
		effects = display.FirstFew(effects, shownExamples)
	}
	for _, text := range effects {
		lines = append(lines, "template: "+display.Clean(text))
	}
	return append(lines, lists.Map(c.templateDifferenceTexts(style), display.Clean)...)
}

// editsAfterFirst describes the further causes of the pools, for -o wide.
func (c sharedCause) editsAfterFirst() []string {
	var out []string
	for _, pool := range c.pools {
		for i, edit := range pool.Edits() {
			if i > 0 {
				out = append(out, edit.Describe()+document.PlaceSuffix(edit.Position))
			}
		}
	}
	return lists.Distinct(out)
}

const maxTemplateDifferences = 3

// templateDifferenceTexts is for an edit that points the pools to another machine template. The new name
// says little, so it lists how the two templates differ.
func (c sharedCause) templateDifferenceTexts(style display.Style) []string {
	all := templateDifferences(c.pools[0])
	shown := all
	if !style.Wide {
		shown = all[:min(len(all), maxTemplateDifferences)]
	}

	out := lists.Map(shown, func(difference rollout.Cause) string {
		return "in " + strings.Join(difference.Via, ", ") + ": " + difference.Describe() + document.PlaceSuffix(difference.Position)
	})
	if more := len(all) - len(shown); more > 0 {
		out = append(out, "and "+display.Count(more, "more difference")+" in the template")
	}
	return out
}

// isShownInPlan reports whether the cause is a version change, which the upgrade steps already show.
func (s ClusterSummary) isShownInPlan(cause sharedCause) bool {
	if s.Change == nil || len(s.Change.Steps()) == 0 || len(cause.pools[0].Because) == 0 {
		return false
	}
	path := cause.pools[0].Because[0].Path
	return strings.HasPrefix(path, "spec.topology.") && strings.HasSuffix(path, ".version")
}
