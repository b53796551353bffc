package report

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/verdict"
)

// impact holds the affected pools, NodePools included, by what happens to them.
type impact map[rollout.Answer][]rollout.Rollout

// outcomes are in the order in which a reviewer needs them.
var outcomes = []struct {
	answer  rollout.Answer
	heading string
}{
	{deleted, "Deleted"}, {rollout.Yes, "Replaced"}, {later, "Replaced later"}, {rollout.Unknown, "Unknown"}, {rollout.Refused, "Refused"},
}

// heading names what happens to an affected pool.
func heading(r rollout.Rollout) string {
	switch {
	case r.Rolls == rollout.Yes && r.How == rollout.InPlace:
		return "Updated in place"
	case mayBeDeleted(r):
		return "May be deleted"
	}
	return outcomes[rank(r)].heading
}

func (d *Check) impact() impact {
	found := map[rollout.Answer][]*rollout.Rollout{}
	for _, p := range verdict.Join(d.Rollouts, d.NodePools) {
		if answer := answerOf(*p.Rollout); answer != rollout.No {
			found[answer] = append(found[answer], p.Rollout)
		}
	}
	out := impact{}
	for answer, pools := range found { // verdicts are large, so each is copied only once
		out[answer] = lists.Map(pools, func(r *rollout.Rollout) rollout.Rollout { return *r })
	}
	return out
}

// ownerName is the Cluster of a pool. A NodePool stands for itself.
func ownerName(r rollout.Rollout) string {
	return joined(" in ", r.Namespace+"/"+cmp.Or(r.Cluster, r.Name), r.Folder)
}

// extent is "8,315 machines in 528 pools of 100 Clusters".
func extent(list []rollout.Rollout) string {
	counts, clusters := map[string]int{}, map[string]bool{}
	for _, r := range list {
		noun := "pool"
		switch {
		case r.Kind == nodePoolKind:
			noun = nodePoolKind
		case r.Kind == "Cluster":
			noun = "whole Cluster"
		case r.Label() == "control plane":
			noun = "control plane"
		}
		counts[noun]++
		clusters[ownerName(r)] = true
	}
	parts := lists.Pick([]string{"whole Cluster", "control plane", "pool", nodePoolKind}, func(noun string) (string, bool) {
		return count(counts[noun], noun), counts[noun] > 0
	})
	text := machines(list) + " in " + strings.Join(parts, " and ")
	if len(clusters) > 1 && counts[nodePoolKind]+counts["whole Cluster"] == 0 {
		text += " of " + count(len(clusters), "Cluster")
	}
	return text
}

// section is the pools to which one cause does the same.
type section struct {
	heading string
	pools   []rollout.Rollout
}

// sections groups the pools by outcome and cause, the largest cause first.
func (m impact) sections() []section {
	var out []section
	for _, o := range outcomes {
		groups := lists.Concat(groupPools(m[o.answer], heading), byCause)
		slices.SortStableFunc(groups, func(a, b []rollout.Rollout) int { return len(b) - len(a) })
		for _, pools := range groups {
			out = append(out, section{heading(pools[0]), pools})
		}
	}
	return out
}

// groupPools is lists.Groups, except that a group whose pools stand together shares the memory
// of the list. That is the usual case, and a fleet's verdicts are large.
func groupPools(list []rollout.Rollout, key func(rollout.Rollout) string) [][]rollout.Rollout {
	indexes := make([]int, len(list))
	for i := range indexes {
		indexes[i] = i
	}
	var out [][]rollout.Rollout
	for _, group := range lists.Groups(indexes, func(i int) string { return key(list[i]) }) {
		from, to := group[0], group[len(group)-1]+1
		if to-from == len(group) {
			out = append(out, list[from:to:to])
		} else {
			out = append(out, lists.Map(group, func(i int) rollout.Rollout { return list[i] }))
		}
	}
	return out
}

var (
	listIndex = regexp.MustCompile(`\[\d+\]`)
	fieldPath = regexp.MustCompile(`\b(spec|metadata)\.[\w.]+`)
)

// byCause groups pools by the line that reaches several Clusters, or else by the field
// that each Cluster edits for itself.
func byCause(list []rollout.Rollout) [][]rollout.Rollout {
	first, shared := map[checks.Position]string{}, map[checks.Position]bool{}
	for _, r := range list {
		if len(r.Because) > 0 && r.Because[0].File != "" {
			at := r.Because[0].Position
			first[at] = cmp.Or(first[at], ownerName(r))
			shared[at] = shared[at] || first[at] != ownerName(r)
		}
	}
	return groupPools(list, func(r rollout.Rollout) string {
		if len(r.Because) == 0 {
			return fieldPath.FindString(r.Why)
		}
		c := r.Because[0]
		if isRemoval(r, c) { // each has a reason with its own name in it
			return c.Path
		}
		if shared[c.Position] {
			return fmt.Sprint(c.Position)
		}
		return listIndex.ReplaceAllString(c.Path, "") + strings.Join(c.Via, "\n")
	})
}

// isRemoval reports whether a cause is the deletion of a whole object. Via is the reason then.
func isRemoval(r rollout.Rollout, c rollout.Cause) bool {
	return r.How == rollout.Deleted && c.Path == "metadata.name" && len(c.Via) > 0
}

// describeCause says what changed, and what carries that to the machines.
func describeCause(r rollout.Rollout, c rollout.Cause) (text, via string) {
	if via = strings.Join(c.Via, ", "); isRemoval(r, c) {
		return via, ""
	}
	return c.Describe(), via
}

// furtherInside are the differences in renamed templates that are not among the edits.
func furtherInside(r rollout.Rollout) []rollout.Cause {
	edits := r.Edits()
	return lists.Filter(r.Inside(), func(c rollout.Cause) bool {
		return !slices.ContainsFunc(edits, func(e rollout.Cause) bool { return e.Path == c.Path && slices.Equal(e.Via, c.Via) })
	})
}

func (s section) reasons() []reason { return reasons(s.pools) }

func (s section) title() string { return s.heading + ": " + extent(s.pools) + extended(s.pools) }

// fact is a labelled line of a section.
type fact struct{ Label, Text string }

// shownExamples is how many different values of a fact are shown.
const shownExamples = 3

// facts are the edited lines, their effect on the machine templates, and the pools.
func (s section) facts(c Context) []fact {
	var edits, vias []string
	var effects []effect
	for _, r := range s.pools {
		if len(r.Because) == 0 && r.Why != "" {
			edits = append(edits, r.Why)
		}
		for _, cause := range append(r.Edits(), furtherInside(r)...) {
			cause.File = c.relative(cause.File)
			text, via := describeCause(r, cause)
			text += placed(cause.Position)
			if cause.Inside {
				effects = append(effects, effect{cause.Path, via + " " + text})
			} else if edits = append(edits, text); via != "" {
				vias = append(vias, via)
			}
		}
		effects = append(effects, templateEffects(r)...)
	}
	var out []fact
	add := func(label string, texts []string) {
		for _, text := range firstFew(lists.Distinct(texts), min(c.Style.Limit, shownExamples)) {
			out = append(out, fact{label, text})
		}
	}
	add("cause", edits)
	add("through", vias)
	add("template", effectTexts(effects))
	add("allowed", s.permissions())
	return append(out, fact{"where", s.where(c.Style.Limit)})
}

// effect is a changed field of a machine template.
type effect struct{ field, text string }

func templateEffects(r rollout.Rollout) []effect {
	return lists.Map(r.TemplateChanges, func(c rollout.TemplateChange) effect { return effect{c.Kind + c.Path, c.String()} })
}

// effectTexts has one example for each field.
func effectTexts(effects []effect) []string {
	return lists.Map(lists.Groups(lists.Distinct(effects), func(e effect) string { return e.field }), func(same []effect) string {
		if len(same) == 1 {
			return same[0].text
		}
		return same[0].text + " (one of " + count(len(same), "variant") + ")"
	})
}

// permissions are the reasons given, with their share where they do not cover all pools.
func (s section) permissions() []string {
	return lists.Pick(groupPools(s.pools, func(r rollout.Rollout) string { return r.Allowed }), func(same []rollout.Rollout) (string, bool) {
		text := same[0].Allowed
		if len(same) < len(s.pools) {
			text += " (" + thousands(len(same)) + " of " + count(len(s.pools), "pool") + ")"
		}
		return text, same[0].Allowed != ""
	})
}

// where names the pools while they are few, else their Clusters.
func (s section) where(limit int) string {
	return strings.Join(firstFew(lists.Map(groupPools(s.pools, ownerName), func(pools []rollout.Rollout) string {
		switch r := pools[0]; {
		case len(pools) == 1 && (r.Cluster == "" || r.Kind == "Cluster"):
			return r.Kind + " " + joined(" in ", r.Namespace+"/"+sized(r), r.Folder)
		case len(s.pools) > longLane && limit > 0:
			return ownerName(r) + " (" + machines(pools) + ")"
		default:
			return strings.Join(lists.Map(pools, sized), ", ") + " of " + ownerName(r)
		}
	}), limit), "; ")
}

// firstFew keeps limit texts and counts the rest; 0 keeps all.
func firstFew(texts []string, limit int) []string {
	if limit == 0 || len(texts) <= limit+1 {
		return texts
	}
	return append(texts[:limit:limit], "and "+thousands(len(texts)-limit)+" more")
}
