package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// manyPools is the number of pools from which the table is summed up by cluster and
// release, too.
const manyPools = 40

// healths counts the pools by health, the worst first.
func (d *Explain) healths() string {
	var parts []string
	for _, s := range health.All() {
		if n := d.summary.ByHealth[s]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, s))
		}
	}
	return count(d.Count(), "pool") + ": " + strings.Join(parts, ", ")
}

// footer sums the table up: healths, then clusters and releases of many pools, and what
// was not decided.
func (d *Explain) footer(lines []*line, style Style) []string {
	out := []string{d.healths() + ". Specify a pool name for details."}
	if len(lines) > manyPools {
		out = append(out,
			"Clusters with issues: "+cmp.Or(troubled(lines, style.Limit), "none"),
			"Releases: "+releases(lines, style.Limit))
	}
	if style.Wide && slices.ContainsFunc(lines, func(l *line) bool { return l.Kind == nodepool.NodePoolKind.Kind }) {
		out = append(out, "OPERATOR: whether it rolls nodes on a management-side change to the ignition payload, or defers it.")
	}
	if notes := lists.Distinct(lists.Concat(lines, func(l *line) []string { return l.Notes })); len(notes) > 0 {
		out = append(out, "Notes: "+Some(notes, style.Limit)+".")
	}
	if text := undecided(d.lacks()); text != "" && !style.Wide {
		out = append(out, "Not evaluated: "+text+". Use -o wide to see why, and what to add.")
	}
	return out
}

// troubled are the clusters whose pools have errors or warnings, the worst first.
func troubled(lines []*line, limit int) string {
	type trouble struct {
		name             string
		errors, warnings int
	}
	byName := map[string]trouble{}
	for _, l := range lines {
		errors, warnings, _ := checks.Count(l.findings)
		if errors+warnings > 0 {
			t := byName[l.Context+l.Namespace+"/"+l.Cluster]
			byName[l.Context+l.Namespace+"/"+l.Cluster] = trouble{l.Namespace + "/" + l.Cluster, t.errors + errors, t.warnings + warnings}
		}
	}
	list := slices.SortedFunc(maps.Values(byName), func(a, b trouble) int {
		return cmp.Or(cmp.Compare(b.errors, a.errors), cmp.Compare(b.warnings, a.warnings), cmp.Compare(a.name, b.name))
	})
	return someOf(list, limit, func(t trouble) string {
		return t.name + " (" + count(t.errors, "error") + ", " + count(t.warnings, "warning") + ")"
	})
}

// releases counts the pools of each, the most frequent first.
func releases(lines []*line, limit int) string {
	counts := map[string]int{}
	for _, l := range lines {
		counts[l.Release]++
	}
	return someOf(frequent(counts), limit, func(v string) string { return v + " (" + count(counts[v], "pool") + ")" })
}

// undecided counts missing evidence by its id.
func undecided(missing [][]checks.NotEvaluated) string {
	counts := map[string]int{}
	for _, list := range missing {
		for _, n := range list {
			counts[n.ID]++
		}
	}
	return someOf(frequent(counts), 0, func(id string) string { return id + " (" + thousands(counts[id]) + ")" })
}

func frequent(counts map[string]int) []string {
	return slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b))
	})
}

// Some names the first of a list and counts the others; limit 0 names all.
func Some(list []string, limit int) string {
	return someOf(list, limit, func(s string) string { return s })
}

// someOf names the first of a list and counts the others; limit 0 names all.
func someOf[T any](list []T, limit int, text func(T) string) string {
	var out []string
	for i, x := range list {
		if limit > 0 && i == limit {
			out = append(out, "and "+thousands(len(list)-limit)+" more")
			break
		}
		out = append(out, Clean(text(x)))
	}
	return strings.Join(out, ", ")
}
