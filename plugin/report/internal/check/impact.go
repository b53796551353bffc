package check

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// Impact groups the affected pools, NodePools included, by what happens to their machines.
type Impact map[rollout.Answer][]rollout.Rollout

// Outcomes lists what can happen to a pool, the most severe first, with a heading for each.
var Outcomes = []struct {
	Answer  rollout.Answer
	heading string
}{
	{Deleted, "Deleted"}, {rollout.Yes, "Replaced"}, {Later, "Replaced later"}, {rollout.Unknown, "Unknown"}, {rollout.Refused, "Refused"},
}

// OutcomeHeading names what happens to an affected pool.
func OutcomeHeading(r rollout.Rollout) string {
	switch {
	case r.Rolls == rollout.Yes && r.How == rollout.InPlace:
		return "Updated in place"
	case mayBeDeleted(r):
		return "May be deleted"
	}
	return Outcomes[OutcomeRank(r)].heading
}

func impactOf(all []verdict.Pool) Impact {
	found := map[rollout.Answer][]*rollout.Rollout{}
	for _, p := range all {
		if answer := AnswerOf(*p.Rollout); answer != rollout.No {
			found[answer] = append(found[answer], p.Rollout)
		}
	}
	out := Impact{}
	for answer, pools := range found { // a Rollout is large, so each is copied only once
		out[answer] = lists.Map(pools, func(r *rollout.Rollout) rollout.Rollout { return *r })
	}
	return out
}

// OwnerName returns "namespace/name" of a pool's Cluster, or of the pool if it has no Cluster.
func OwnerName(r rollout.Rollout) string {
	return display.JoinNonEmpty(" in ", r.Namespace+"/"+cmp.Or(r.Cluster, r.Name), r.Folder)
}

// MachinesAndPoolsText returns a text such as "8,315 machines in 528 pools of 100 Clusters".
func MachinesAndPoolsText(list []rollout.Rollout) string {
	text := PoolCountText(list)
	standsAlone := func(r rollout.Rollout) bool { return r.Kind == document.NodePoolKind || r.Kind == "Cluster" }
	if clusters := len(groupPools(list, OwnerName)); clusters > 1 && !slices.ContainsFunc(list, standsAlone) {
		text += " of " + display.Count(clusters, "Cluster")
	}

	machines := machineCountText(list)
	if machines == unknownSize {
		return "all machines in " + text + " (the input does not say how many)"
	}
	return machines + " in " + text
}

// PoolCountText returns a text such as "1 control plane and 2 pools".
func PoolCountText(list []rollout.Rollout) string {
	counts := map[string]int{}
	for _, r := range list {
		noun := "pool"
		switch {
		case r.Kind == document.NodePoolKind:
			noun = document.NodePoolKind
		case r.Kind == "Cluster":
			noun = "whole Cluster"
		case r.IsControlPlane():
			noun = "control plane"
		}
		counts[noun]++
	}
	parts := lists.FilterMap([]string{"whole Cluster", "control plane", "pool", document.NodePoolKind}, func(noun string) (string, bool) {
		return display.Count(counts[noun], noun), counts[noun] > 0
	})
	return strings.Join(parts, " and ")
}

// Section is a paragraph of the report: pools with the same outcome and the same cause.
type Section struct {
	heading string
	Pools   []rollout.Rollout
}

// sections groups the pools by outcome and cause, the largest cause first.
func (m Impact) sections() []Section {
	var out []Section
	for _, o := range Outcomes {
		groups := lists.FlatMap(groupPools(m[o.Answer], OutcomeHeading), groupByCause)
		slices.SortStableFunc(groups, func(a, b []rollout.Rollout) int { return len(b) - len(a) })
		for _, pools := range groups {
			out = append(out, Section{OutcomeHeading(pools[0]), pools})
		}
	}
	return out
}

// groupPools is like lists.GroupBy, but a group of adjacent pools is a subslice of the list instead of
// a copy. That is the usual case, and a Rollout is large.
func groupPools(list []rollout.Rollout, key func(rollout.Rollout) string) [][]rollout.Rollout {
	indexes := make([]int, len(list))
	for i := range indexes {
		indexes[i] = i
	}
	var out [][]rollout.Rollout
	for _, group := range lists.GroupBy(indexes, func(i int) string { return key(list[i]) }) {
		from, to := group[0], group[len(group)-1]+1
		if to-from == len(group) {
			out = append(out, list[from:to:to])
		} else {
			out = append(out, lists.Map(group, func(i int) rollout.Rollout { return list[i] }))
		}
	}
	return out
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// groupByCause groups pools by their first cause (Because[0]). A line that affects several Clusters, as
// in a ClusterClass, is one cause. Other edits are grouped by their field path without list indexes.
func groupByCause(list []rollout.Rollout) [][]rollout.Rollout {
	affectsSeveralClusters := sharedCausePositions(list)
	return groupPools(list, func(r rollout.Rollout) string {
		if len(r.Because) == 0 {
			return listIndex.ReplaceAllString(r.Field, "")
		}
		c := r.Because[0]
		if isRemoval(r, c) { // Via has the name of the removed object, so it would split the group
			return c.Path
		}
		if affectsSeveralClusters[c.Position] {
			return fmt.Sprint(c.Position)
		}
		return listIndex.ReplaceAllString(c.Path, "") + strings.Join(c.Via, "\n")
	})
}

// sharedCausePositions is true for each position that is the first cause of pools in several Clusters.
func sharedCausePositions(list []rollout.Rollout) map[model.Position]bool {
	firstOwner := map[model.Position]string{}
	affectsSeveralClusters := map[model.Position]bool{}
	for _, r := range list {
		if len(r.Because) > 0 && r.Because[0].File != "" {
			at := r.Because[0].Position
			firstOwner[at] = cmp.Or(firstOwner[at], OwnerName(r))
			affectsSeveralClusters[at] = affectsSeveralClusters[at] || firstOwner[at] != OwnerName(r)
		}
	}
	return affectsSeveralClusters
}

// isRemoval reports whether a cause is the deletion of a whole object. Via, which usually names the
// objects between an edit and the machines, then holds the reason for the deletion.
func isRemoval(r rollout.Rollout, c rollout.Cause) bool {
	return r.How == rollout.Deleted && c.Path == "metadata.name" && len(c.Via) > 0
}

// describeCause returns what changed, and the objects through which the change reaches the machines.
func describeCause(r rollout.Rollout, c rollout.Cause) (text, via string) {
	via = strings.Join(c.Via, ", ")
	if isRemoval(r, c) {
		return via, ""
	}
	return c.Describe(), via
}

// isEditOfViaTemplate reports whether the only object between an edit and the machines is the edited
// template itself. Edits begins the Field of such a cause with the template's kind, so Via ("Kind name")
// adds only a generated name.
func isEditOfViaTemplate(c rollout.Cause) bool {
	if len(c.Via) != 1 {
		return false
	}

	kind, _, _ := strings.Cut(c.Via[0], " ")
	return strings.HasPrefix(c.Field, kind+" ")
}

// templateDifferences returns the differences between a pool's old and new machine templates (Inside),
// except those that are already listed as its causes (Edits).
func templateDifferences(r rollout.Rollout) []rollout.Cause {
	edits := r.Edits()
	return lists.Filter(r.Inside(), func(c rollout.Cause) bool {
		return !slices.ContainsFunc(edits, func(e rollout.Cause) bool { return e.Path == c.Path && slices.Equal(e.Via, c.Via) })
	})
}

func (s Section) sharedCauses() []sharedCause { return sharedCausesOf(s.Pools) }

// Title says what happens to how many machines.
func (s Section) Title() string {
	return s.heading + ": " + MachinesAndPoolsText(s.Pools) + UpdateExtensionCaveat(s.Pools)
}

// Fact is a labelled line of a section.
type Fact struct{ Label, Text string }

// shownExamples is how many different values of a fact are shown.
const shownExamples = 3

// Facts returns the lines of a section: the edits, their effect on the machine templates, the
// approvals, and the pools.
func (s Section) Facts(c document.Context) []Fact {
	edits, intermediates, effects := s.causeTexts(c)

	var out []Fact
	add := func(label string, texts []string) {
		for _, text := range display.FirstFew(lists.Distinct(texts), min(c.Style.Limit, shownExamples)) {
			out = append(out, Fact{label, text})
		}
	}
	add("cause", edits)
	add("through", intermediates)
	add("template", effectTexts(effects))
	add("allowed", s.approvalReasons())
	return append(out, Fact{"where", s.poolNamesText(c.Style.Limit)})
}

// causeTexts traces why the pools roll: what the user edited, the objects through which the edits reach
// the machines, and what then differs in the machine templates. The lists have duplicates.
func (s Section) causeTexts(c document.Context) (edits, intermediates []string, effects []templateEffect) {
	for _, r := range s.Pools {
		if len(r.Because) == 0 && r.Why != "" {
			edits = append(edits, r.Why)
		}
		if r.Kind == document.NodePoolKind && len(r.Because) > 0 { // Why names the edits and their effect
			edits = append(edits, r.Summary()+relativePlaceSuffix(c, r.Because[0].Position))
			continue
		}
		for _, cause := range append(r.Edits(), templateDifferences(r)...) {
			text, via := describeCause(r, cause)
			text += relativePlaceSuffix(c, cause.Position)
			if cause.Inside { // a difference inside a template, rather than an edit
				effects = append(effects, templateEffect{cause.Path, via + " " + text})
				continue
			}
			edits = append(edits, text)
			isDetail := isEditOfViaTemplate(cause) && !c.Style.Wide
			if via != "" && !isDetail {
				intermediates = append(intermediates, via)
			}
		}
		effects = append(effects, templateEffects(r)...)
	}
	return edits, intermediates, effects
}

// templateEffect is a changed field of a machine template.
type templateEffect struct{ field, text string }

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
		case len(pools) == 1 && (r.Cluster == "" || r.Kind == "Cluster"):
			return r.Kind + " " + display.JoinNonEmpty(" in ", r.Namespace+"/"+labelWithSize(r), r.Folder)
		case len(s.Pools) > maxListed && limit > 0:
			return OwnerName(r) + " (" + machineCountText(pools) + ")"
		default:
			return OwnerName(r) + ": " + strings.Join(lists.Map(pools, labelWithSize), ", ")
		}
	})
	return strings.Join(display.FirstFew(byCluster, limit), "; ")
}
