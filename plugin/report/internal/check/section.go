package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// Section is a paragraph about the pools that have the same outcome and cause, in any Cluster. It has a
// title and labelled facts:
//
//	Replaced: 3 machines in 1 pool
//	  cause: spec.template.spec.type cx23 -> cx33 (values.yaml:3:7)
//	  where: prod/shop: web (3)
type Section struct {
	heading string
	Pools   []rollout.Rollout
}

// Title says what happens to how many machines.
func (s Section) Title() string {
	if AnswerOf(s.Pools[0]) == rollout.Refused { // A bare count would read as if these machines rolled.
		return "Not replaced, because the change is refused: " + MachinesAndPoolsText(s.Pools)
	}
	return s.heading + ": " + MachinesAndPoolsText(s.Pools) + UpdateExtensionCaveat(s.Pools)
}

// Fact is a labelled line of a section.
type Fact struct{ Label, Text string }

// shownExamples is how many different values of a fact are shown.
const shownExamples = 3

// Facts returns the lines of a section: the edits, their effect on the machine templates, the
// approvals, and the pools.
func (s Section) Facts(c document.Context) []Fact {
	trace := s.traceCauses(c)
	limit := min(c.Style.Limit, shownExamples)
	return slices.Concat(
		firstFacts("cause", trace.edits, limit),
		firstFacts("through", trace.carriers, limit),
		firstFacts("template", effectTexts(trace.effects), limit),
		firstFacts("allowed", s.approvalReasons(), limit),
		[]Fact{{Label: "where", Text: s.poolNamesText(c.Style.Limit)}},
	)
}

func firstFacts(label string, texts []string, limit int) []Fact {
	shown := display.FirstFew(lists.Distinct(texts), limit)
	return lists.Map(shown, func(text string) Fact { return Fact{Label: label, Text: text} })
}

// causeTrace follows a change from the user's files to the machines. Its lists have duplicates.
type causeTrace struct {
	// edits are what the user changed, such as the value of a Cluster's variable.
	edits []string
	// carriers are the ClusterClass variables, patches and templates that pass the edits on.
	carriers []string
	// effects are what then differs in the machine templates.
	effects []templateEffect
}

func (s Section) traceCauses(c document.Context) causeTrace {
	var trace causeTrace
	for _, r := range s.Pools {
		hasEditedFields := len(r.Because) > 0
		if isNodePool(r) && hasEditedFields { // Its summary already names the edits and their effect.
			trace.edits = append(trace.edits, r.Summary()+relativePlaceSuffix(c, r.Because[0].Position))
			continue
		}
		if !hasEditedFields && r.Why != "" { // such as "HelmRelease prod/batch is removed"
			trace.edits = append(trace.edits, r.Why)
		}

		for _, edit := range r.Edits() {
			text, carrier := describeCause(r, edit)
			trace.edits = append(trace.edits, text+relativePlaceSuffix(c, edit.Position))

			carrierRepeatsText := isEditOfViaTemplate(edit)
			if carrier != "" && (c.Style.Wide || !carrierRepeatsText) {
				trace.carriers = append(trace.carriers, carrier)
			}
		}

		// If an edit points the pool to another template, its effect is how the two templates differ.
		for _, difference := range templateDifferences(r) {
			text, templateName := describeCause(r, difference)
			text = templateName + " " + text + relativePlaceSuffix(c, difference.Position)
			trace.effects = append(trace.effects, templateEffect{field: difference.Path, text: text})
		}
		trace.effects = append(trace.effects, templateEffects(r)...)
	}
	return trace
}

// templateEffect is a changed field of a machine template.
type templateEffect struct{ field, text string }

// templateEffects returns the changes in the templates that a Cluster's topology generates for the pool.
func templateEffects(r rollout.Rollout) []templateEffect {
	return lists.Map(r.TemplateChanges, func(c rollout.TemplateChange) templateEffect { return templateEffect{c.Kind + c.Path, c.String()} })
}

// effectTexts returns one example for each changed field.
func effectTexts(effects []templateEffect) []string {
	return lists.Map(lists.GroupBy(lists.Distinct(effects), func(e templateEffect) string { return e.field }), func(same []templateEffect) string {
		if len(same) == 1 {
			return same[0].text
		}
		return same[0].text + " (one of " + display.Count(len(same), "variant") + ")"
	})
}

// approvalReasons returns why the pools may roll. A reason that covers only some pools says how many.
func (s Section) approvalReasons() []string {
	return lists.FilterMap(groupPools(s.Pools, func(r rollout.Rollout) string { return r.Allowed }), func(same []rollout.Rollout) (string, bool) {
		text := same[0].Allowed
		if len(same) < len(s.Pools) {
			text += " (" + display.Thousands(len(same)) + " of " + display.Count(len(s.Pools), "pool") + ")"
		}
		return text, same[0].Allowed != ""
	})
}

// poolNamesText names the pools by Cluster. If there are many, it names only the Clusters.
func (s Section) poolNamesText(limit int) string {
	byCluster := lists.Map(groupPools(s.Pools, OwnerName), func(pools []rollout.Rollout) string {
		switch r := pools[0]; {
		case len(pools) == 1 && (r.Cluster == "" || r.IsCluster()):
			return r.Kind + " " + display.JoinNonEmpty(" in ", r.Namespace+"/"+r.Label()+poolNotesSuffix(r), r.Folder)
		case len(s.Pools) > maxListed && limit > 0:
			return OwnerName(r) + " (" + machineCountText(pools) + ")"
		default:
			return OwnerName(r) + ": " + strings.Join(lists.Map(pools, labelWithSize), ", ")
		}
	})
	return strings.Join(display.FirstFew(byCluster, limit), "; ")
}

func (s Section) sharedCauses() []sharedCause { return sharedCausesOf(s.Pools) }

// RecordIn records a printed section. One with several causes does not say which pool has which, so nothing may
// refer to them.
func (s Section) RecordIn(record *said.Record) {
	if !mayBeDeleted(s.Pools[0]) {
		return
	}
	causes := s.sharedCauses()
	if !slices.ContainsFunc(causes, func(c sharedCause) bool { return c.edit.text != causes[0].edit.text }) {
		causes[0].recordIn(record)
	}
}
