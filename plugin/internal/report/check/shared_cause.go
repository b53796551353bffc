package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// sharedCause is an edit with all pools that roll because of it, and of the same further edits. The report prints
// the edits below those pools:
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
	// summary is the text with a count of the further edits, for a format that has room for one line.
	summary string
	// furtherEdits has a line for each of the other edits, and tells apart the pools that share only the first.
	furtherEdits string
	at           model.Position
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
		return mainEdit{text: r.Summary(), summary: r.Summary()}
	}

	first := edits[0]
	text, via := describeCause(r, first)
	summary := text
	if !isRemoval(r, first) {
		summary = r.Summary()
	}
	if summary == r.Why { // It says more than the edit, as why a pool is deleted.
		text = summary
	}
	return mainEdit{
		text: text, summary: summary, furtherEdits: strings.Join(lists.Map(edits[1:], rollout.Cause.Describe), "\n"),
		at: first.Position, via: via, viaRepeatsText: isEditOfViaTemplate(first),
	}
}

// lines follows the cause from the edit to the machine templates. Only -o wide has every detail.
func (c sharedCause) lines(style display.Style) []string {
	var facts []Fact
	if c.edit.text != "" {
		facts = append(facts, factAt(c.edit.text, c.edit.at))
	}
	if c.edit.via != "" && (style.Wide || !c.edit.viaRepeatsText) {
		facts = append(facts, Fact{Text: "through " + c.edit.via})
	}
	facts = append(facts, firstFacts(c.editsAfterFirst(), causeLimit(style))...)

	examples := effectExamples(lists.FlatMap(c.pools, func(r rollout.Rollout) []templateEffect {
		return templateEffects(r, r.Edits())
	}))
	effects := lists.Map(examples, Fact.String)
	if !style.Wide {
		effects = display.FirstFew(effects, shownExamples)
	}
	for _, text := range effects {
		facts = append(facts, Fact{Label: "template", Text: text})
	}
	facts = withSharedPlaceOnce(append(facts, c.templateDifferenceFacts(style)...))
	return lists.Map(facts, func(f Fact) string { return display.Clean(display.JoinNonEmpty(": ", f.Label, f.Text)) })
}

// factAt returns a line that ends with its place, if it has one.
func factAt(text string, at model.Position) Fact {
	f := newFact(document.Context{}, text, at)
	f.Text = display.JoinNonEmpty(" ", text, f.PlacesText(document.Place))
	return f
}

// editsAfterFirst describes the further causes of the pools.
func (c sharedCause) editsAfterFirst() []Fact {
	return mergeEqualFacts("", lists.FlatMap(c.pools, func(r rollout.Rollout) []Fact {
		edits := r.Edits()
		return lists.Map(edits[min(1, len(edits)):], func(edit rollout.Cause) Fact {
			text, _ := describeCause(r, edit)
			return newFact(document.Context{}, text, edit.Position)
		})
	}))
}

// templateDifferenceFacts is for an edit that points the pools to another machine template. The new name
// says little, so it lists how the two templates differ.
func (c sharedCause) templateDifferenceFacts(style display.Style) []Fact {
	all := templateDifferences(c.pools[0])
	shown := all
	if limit := causeLimit(style); limit > 0 {
		shown = all[:min(len(all), limit)]
	}

	out := lists.Map(shown, func(difference rollout.Cause) Fact {
		return factAt("in "+strings.Join(difference.Via, ", ")+": "+difference.Describe(), difference.Position)
	})
	if more := len(all) - len(shown); more > 0 {
		out = append(out, Fact{Text: "and " + display.Count(more, "more difference") + " in the template"})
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
