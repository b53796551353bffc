package check

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Impact groups the affected pools, NodePools included, by what happens to their machines.
type Impact map[rollout.Answer][]rollout.Rollout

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

// largestSections keeps the limit largest sections of each outcome, and joins the others. Limit 0 keeps all.
func largestSections(all []Section, limit int) []Section {
	return lists.FlatMap(lists.GroupBy(all, func(s Section) string { return s.heading }), func(same []Section) []Section {
		if limit == 0 || len(same) <= limit+1 {
			return same
		}
		pools := lists.FlatMap(same[limit:], func(s Section) []rollout.Rollout { return s.Pools })
		return append(same[:limit:limit], Section{heading: same[0].heading, Pools: pools, omittedCauses: len(same) - limit})
	})
}

// sections groups the pools by outcome and cause. The worst harm comes first, and then the largest cause.
func (m Impact) sections(effects nodePoolEffects) []Section {
	var out []Section
	for _, o := range Outcomes {
		groups := lists.FlatMap(groupPools(m[o.Answer], OutcomeHeading), func(same []rollout.Rollout) [][]rollout.Rollout {
			return groupByCauses(same, effects)
		})
		slices.SortStableFunc(groups, func(a, b []rollout.Rollout) int { return len(b) - len(a) })
		for _, pools := range groups {
			out = append(out, Section{heading: OutcomeHeading(pools[0]), Pools: pools, nodePoolEffects: effects})
		}
	}
	slices.SortStableFunc(out, compareHarm)
	return out
}

func compareHarm(a, b Section) int { return a.harmRank() - b.harmRank() }

func (s Section) harmRank() int {
	if s.isScaleDown {
		return rankOfScaleDown
	}
	return rankWithoutScaleDown(s.Pools[0])
}

// groupByCauses groups the pools that a reader would see as affected by the same edits. A pool with a further
// edit gets another group, so that the report shows which pool has it.
func groupByCauses(list []rollout.Rollout, effects nodePoolEffects) [][]rollout.Rollout {
	affectsSeveralClusters := sharedCausePositions(list)
	return groupPools(list, func(r rollout.Rollout) string {
		return firstCauseKey(r, affectsSeveralClusters) + "\n" + strings.Join(furtherEditedFields(r, effects), "\n")
	})
}

// firstCauseKey returns the key that groups pools by their first cause. It is equal for one line which several
// Clusters share, as in a ClusterClass, and for the same field in each Cluster's own file.
func firstCauseKey(r rollout.Rollout, affectsSeveralClusters map[model.Position]bool) string {
	if len(r.Because) == 0 { // The reason is only a sentence, which may refer to a field.
		return withoutListIndexes(r.Field)
	}

	firstCause := r.Because[0]
	switch {
	case isRemoval(r, firstCause): // All removals form one group, whatever was removed.
		return firstCause.Path
	case affectsSeveralClusters[firstCause.Position]:
		return fmt.Sprint(firstCause.Position)
	}
	patchesAndTemplates := strings.Join(firstCause.Via, "\n")
	return withoutListIndexes(firstCause.Path) + patchesAndTemplates
}

// furtherEditedFields returns the fields of a pool's causes after the first.
func furtherEditedFields(r rollout.Rollout, effects nodePoolEffects) []string {
	fields := lists.Map(r.Because, func(c rollout.Cause) string { return c.Path })
	if causes, _ := causesAmong(effects.of(r), r); len(causes) > 0 {
		fields = lists.FlatMap(causes, func(e wording.Effect) []string {
			return lists.Map(e.Edits, func(edit wording.Edit) string { return edit.Path })
		})
	}
	return lists.SortedUnique(lists.Map(fields[min(1, len(fields)):], withoutListIndexes))
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// withoutListIndexes makes machineDeployments[0].class and machineDeployments[1].class the same field.
func withoutListIndexes(path string) string { return listIndex.ReplaceAllString(path, "") }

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
