package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// ManyPools is the number of pools above which the table gets summaries by cluster and release.
const ManyPools = 40

// HealthCountsText counts the pools by health, the worst first.
func HealthCountsText(d *Explain) string {
	var parts []string
	for _, s := range health.All() {
		if n := d.summary.ByHealth[s]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, s))
		}
	}
	return display.Count(d.Count(), "pool") + ": " + strings.Join(parts, ", ")
}

// footer returns the paragraphs below the table: counts by health, summaries of many pools, and what
// was not evaluated.
func (d *Explain) footer(lines []*Line, style display.Style) []string {
	out := []string{HealthCountsText(d) + ". Specify a pool name for details."}
	if !d.Contexts && allManifests(lines) && hasDuplicateNames(lines, func(l *Line) string { return l.Namespace }) {
		out[0] += " If several pools have the same name, pass the folder of the one that you mean to -f."
	}
	out = slices.Concat(stateNotes(lines, style.Limit), out)
	if len(lines) > ManyPools {
		out = append(out,
			"Clusters with issues: "+cmp.Or(clustersWithIssues(lines, style.Limit), "none"),
			"Releases: "+releaseCountsText(lines, style.Limit))
	}
	if style.Wide && slices.ContainsFunc(lines, func(l *Line) bool { return l.Kind == nodepool.NodePoolKind.Kind }) {
		out = append(out, "OPERATOR: whether the HyperShift operator rolls nodes or defers the rollout when a change in the management cluster alters the nodes' payload.")
	}
	if notes := lists.Distinct(lists.FlatMap(lines, func(l *Line) []string { return l.Notes })); len(notes) > 0 {
		out = append(out, "Notes: "+display.Some(notes, style.Limit)+".")
	}
	if n := len(d.NotEvaluated()); n > 0 && !style.Wide && !allManifests(lines) {
		out = append(out, "Not evaluated: "+display.Count(n, "check")+" lacked input. Use -o wide to see what to add.")
	}
	return out
}

// stateNotes returns the footnotes for pools whose state is uncertain. They name the alternatives to
// the state in the table, and warn if a possible state puts Secrets at risk.
func stateNotes(lines []*Line, limit int) []string {
	alternatives := map[nodepool.State][]nodepool.State{}
	var poolsAtRisk []string
	var hazard string
	for _, l := range lines {
		switch text := secretstate.Hazard(l.candidates); {
		case l.showsOneOfSeveralStates():
			alternatives[l.candidates[0]] = append(alternatives[l.candidates[0]], l.candidates[1:]...)
		case text != "" && l.Reason() != health.Manifest:
			hazard = text
			poolsAtRisk = append(poolsAtRisk, l.Namespace+"/"+l.Name)
		}
	}

	var notes []string
	for _, shownState := range slices.Sorted(maps.Keys(alternatives)) {
		states := append([]nodepool.State{shownState}, lists.SortedUnique(alternatives[shownState])...)
		notes = append(notes, secretstate.Footnote(states)+".")
	}
	if len(poolsAtRisk) > 0 {
		notes = append(notes, "Warning: for "+display.Some(poolsAtRisk, limit)+", "+hazard+".")
	}
	return notes
}

// clustersWithIssues names the clusters whose pools have errors or warnings, the worst first.
func clustersWithIssues(lines []*Line, limit int) string {
	type issueCounts struct {
		name             string
		errors, warnings int
	}
	byName := map[string]issueCounts{}
	for _, l := range lines {
		errors, warnings, _ := model.CountBySeverity(l.findings)
		if errors+warnings > 0 {
			t := byName[l.Context+l.Namespace+"/"+l.Cluster]
			byName[l.Context+l.Namespace+"/"+l.Cluster] = issueCounts{l.Namespace + "/" + l.Cluster, t.errors + errors, t.warnings + warnings}
		}
	}
	list := slices.SortedFunc(maps.Values(byName), func(a, b issueCounts) int {
		return cmp.Or(cmp.Compare(b.errors, a.errors), cmp.Compare(b.warnings, a.warnings), cmp.Compare(a.name, b.name))
	})
	return display.SomeOf(list, limit, func(t issueCounts) string {
		return t.name + " (" + display.Count(t.errors, "error") + ", " + display.Count(t.warnings, "warning") + ")"
	})
}

// releaseCountsText counts the pools of each release, the most frequent first.
func releaseCountsText(lines []*Line, limit int) string {
	counts := map[string]int{}
	for _, l := range lines {
		counts[l.Release]++
	}
	return display.SomeOf(keysByFrequency(counts), limit, func(v string) string { return v + " (" + display.Count(counts[v], "pool") + ")" })
}

func keysByFrequency(counts map[string]int) []string {
	return slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b))
	})
}
