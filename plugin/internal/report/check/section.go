package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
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
	pending pendingApprovals
	// nodePoolEffects has all reasons of the NodePools among Pools, which have only the deciding one.
	nodePoolEffects nodePoolEffects
	// omittedCauses is set if the section stands for that many sections, for which the report has no room.
	omittedCauses int
	// isScaleDown is true for the section about the pools whose lower size needs an approval.
	isScaleDown bool
	// isNamedByTable is true if the plan above the section shows which pools it is about.
	isNamedByTable bool
}

// BelowTable returns the sections for a report that begins with the plan, which names some pools. A section then leaves
// out their names, unless another section has the same outcome: the table does not say which pool has which cause.
func BelowTable(sections []Section, isNamed map[poolplan.Key]bool) []Section {
	perHeading := map[string]int{}
	for _, s := range sections {
		perHeading[s.heading]++
	}
	return lists.Map(sections, func(s Section) Section {
		lacksName := slices.ContainsFunc(lists.Pointers(s.Pools), func(r *rollout.Rollout) bool { return !isNamed[poolplan.KeyOf(r)] })
		s.isNamedByTable = perHeading[s.heading] == 1 && !lacksName
		return s
	})
}

// scaleDownPlaces returns the line that says where the lower sizes are written, if the section is about those.
func (s Section) scaleDownPlaces(c document.Context) []Fact {
	if !s.isScaleDown {
		return nil
	}
	source := Fact{Label: "source"}
	for _, r := range s.Pools {
		source.Places = append(source.Places, newFact(c, "", r.GatedScaleDown.Position).Places...)
	}
	if source.Places = lists.Distinct(source.Places); len(source.Places) == 0 {
		return nil
	}
	source.Text = source.PlaceList(document.Place)
	return []Fact{source}
}

// Title says what happens to how many machines.
func (s Section) Title() string {
	if s.isScaleDown {
		return "Scale-down: " + PoolCountText(s.Pools)
	}
	if s.omittedCauses > 0 {
		return s.heading + " for " + display.Count(s.omittedCauses, "more cause") + ": " + MachinesAndPoolsText(s.Pools) + PaceSuffix(s.Pools) + " (--limit 0 lists all)"
	}
	if AnswerOf(s.Pools[0]) == rollout.Refused { // The number of machines may be the very edit that is refused.
		return "Unchanged, because the change is refused: " + PoolCountText(s.Pools)
	}
	return s.heading + ": " + MachinesAndPoolsText(s.Pools) + PaceSuffix(s.Pools) + UpdateExtensionCaveat(s.Pools)
}

// Facts returns the lines of a section: the edits, their effect on the machine templates, the pools, and
// their approvals.
func (s Section) Facts(c document.Context) []Fact {
	limit := min(c.Style.Limit, shownExamples)
	var facts []Fact
	if !s.isScaleDown && s.omittedCauses == 0 {
		trace := s.traceCauses(c)
		facts = withSharedPlaceOnce(slices.Concat(
			firstFacts(trace.edits, causeLimit(c.Style)),
			firstFacts(trace.carriers, limit),
			firstFacts(trace.differences, causeLimit(c.Style)),
			firstFacts(effectExamples(trace.effects), limit),
			firstFacts(trace.newNames, causeLimit(c.Style)),
			firstFacts(trace.remarks, causeLimit(c.Style)),
		))
		if places := s.pending.placesWithoutCause(s.Pools, c); places != "" {
			facts = append(facts, Fact{Label: "source", Text: places})
		}
	}
	if s.isNamedByTable {
		return slices.Concat(facts, s.scaleDownPlaces(c), s.approvalFacts(limit))
	}
	where := s.whereText(c, c.Style.Limit)
	return slices.Concat(facts, []Fact{{Label: "where", Text: where, statement: where}}, s.approvalFacts(limit))
}

// whereText names the pools. Limit 0 names all.
func (s Section) whereText(c document.Context, limit int) string {
	if !s.isScaleDown {
		return s.poolNamesText(limit)
	}
	return strings.Join(display.FirstFew(lists.Map(s.Pools, func(r rollout.Rollout) string {
		return nameWithReduction(r) + relativePlaceSuffix(c, r.GatedScaleDown.Position)
	}), limit), "; ")
}

// causeTrace follows a change from the user's files to the machines.
type causeTrace struct {
	// edits are what the user changed, such as the value of a Cluster's variable.
	edits []Fact
	// carriers are the ClusterClass variables, patches and templates that pass the edits on.
	carriers []Fact
	// differences are those between two templates, if an edit points a pool from one to the other.
	differences []Fact
	// effects are what differs in the templates that a topology generates. They have duplicates.
	effects []templateEffect
	// newNames are the edits that point a pool to another template, if the report has no difference to show
	// for them. Each pool may have its own, so they have their own limit, and follow the other causes.
	newNames []Fact
	// remarks are the reasons of a NodePool that roll no node, such as a new timeout or a pause.
	remarks []Fact
}

func (s Section) traceCauses(c document.Context) causeTrace {
	var trace causeTrace
	var renames []Fact // They end the edits, and so stand next to the differences that explain them.
	for _, r := range s.Pools {
		if effects := s.nodePoolEffects.of(r); len(effects) > 0 {
			causes, remarks := nodePoolFacts(c, r, effects, s.pending.positionOf(r))
			trace.edits, trace.remarks = append(trace.edits, causes...), append(trace.remarks, remarks...)
			continue
		}
		if len(r.Because) == 0 && r.Why != "" { // such as "HelmRelease prod/batch is removed"
			trace.edits = append(trace.edits, newFact(c, r.Why, s.pending.positionOf(r)))
		} else if reason := reasonWithoutEdit(r); reason != "" { // The line "source" has its position.
			trace.edits = append(trace.edits, newFact(c, reason, model.Position{}))
		}

		for _, edit := range r.Edits() {
			text, carrier := describeCause(r, edit)
			switch fact := newFact(c, text, edit.Position, edit); {
			case isFollowedByDifferences(r, edit): // They say more than the names, so many pools share one line.
				fact.statement = edit.Path + " changes"
				renames = append(renames, fact)
			case namesTemplate(edit):
				trace.newNames = append(trace.newNames, fact)
			default:
				trace.edits = append(trace.edits, fact)
			}

			carrierRepeatsText := isEditOfViaTemplate(edit)
			if carrier != "" && (c.Style.Wide || !carrierRepeatsText) {
				trace.carriers = append(trace.carriers, newFact(c, carrier, model.Position{}))
			}
		}

		for _, difference := range templateDifferences(r) {
			text, templateName := describeCause(r, difference)
			fact := newFact(c, templateName+" "+text, difference.Position, difference)
			kind, _, _ := strings.Cut(templateName, " ")
			fact.statement = kind + " " + text
			trace.differences = append(trace.differences, fact)
		}
		trace.effects = append(trace.effects, templateEffects(r, r.Edits())...)
	}
	return causeTrace{
		edits: mergeEqualFacts("cause", slices.Concat(trace.edits, renames)), carriers: mergeEqualFacts("through", trace.carriers),
		differences: mergeEqualFacts("template", trace.differences), effects: trace.effects,
		newNames: mergeEqualFacts("cause", trace.newNames), remarks: mergeEqualFacts("also", trace.remarks),
	}
}

// templateEffect is a changed field of a machine template.
type templateEffect struct {
	field string
	fact  Fact
}

// templateEffects returns the changes in the templates that a Cluster's topology generates for the pool. An edit
// of a ClusterClass's template is its own effect, and is left out if the report shows that edit.
func templateEffects(r rollout.Rollout, shownEdits []rollout.Cause) []templateEffect {
	return lists.FilterMap(r.TemplateChanges, func(c rollout.TemplateChange) (templateEffect, bool) {
		isShown := slices.ContainsFunc(shownEdits, func(edit rollout.Cause) bool {
			return (edit.Path == c.Path || edit.Field == c.Path) && edit.From == c.From && edit.To == c.To
		})
		fact := Fact{Label: "template", Text: c.String(), statement: c.String(), Edits: []wording.Edit{{Path: c.Path, From: c.From, To: c.To}}}
		return templateEffect{field: c.Kind + c.Path, fact: fact}, !isShown
	})
}

// effectExamples returns one example for each changed field.
func effectExamples(effects []templateEffect) []Fact {
	return lists.Map(lists.GroupBy(effects, func(e templateEffect) string { return e.field }), func(same []templateEffect) Fact {
		example := same[0].fact
		if variants := lists.Distinct(lists.Map(same, func(e templateEffect) string { return e.fact.Text })); len(variants) > 1 {
			example.Text += " (one of " + display.Count(len(variants), "variant") + ")"
		}
		return example
	})
}

// approvalFacts says which pools have or need an approval. Each tag is shown, however many states there are.
func (s Section) approvalFacts(limit int) []Fact {
	states := s.pending.states(s.Pools, func(some []rollout.Rollout) string { return display.SomeOf(some, limit, fullName) })
	return lists.FlatMap(lists.GroupBy(states, func(f Fact) Tag { return f.Tag }), func(same []Fact) []Fact {
		texts := display.FirstFew(lists.Map(same, func(f Fact) string { return f.Text }), limit)
		return lists.Map(texts, func(text string) Fact { return Fact{Text: text, Tag: same[0].Tag} })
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
