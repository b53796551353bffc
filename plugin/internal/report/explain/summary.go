package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ManyPools is the number of pools above which the table gets summaries by cluster and release.
const ManyPools = 40

// HealthCountsText counts the pools by health, the worst first.
func HealthCountsText(d *Explain) string { return healthCountsText(d.summary.ByHealth) }

func healthCountsText(byHealth map[health.Health]int) string {
	var parts []string
	total := 0
	for _, s := range health.All() {
		if n := byHealth[s]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, s))
			total += n
		}
	}
	return display.Count(total, "pool") + ": " + strings.Join(parts, ", ")
}

// footer returns the paragraphs below the table: footnotes, and summaries of many pools.
func footer(lines []*Line, style display.Style) []string {
	out := slices.Concat(stateFootnotes(lines), secretsWarnings(lines, style.Limit))
	if len(lines) > ManyPools {
		out = append(out,
			"Clusters with issues: "+cmp.Or(clustersWithIssues(lines, style.Limit), "none"),
			"Releases: "+releaseCountsText(lines, style.Limit))
	}
	if style.Wide && slices.ContainsFunc(lines, func(l *Line) bool { return l.Kind == model.NodePoolKind.Kind }) {
		out = append(out, "OPERATOR: whether the HyperShift operator rolls nodes or defers the rollout when a change in the management cluster alters the nodes' payload.")
	}
	return append(out, noteParagraphs(lines, style.Limit)...)
}

// noteParagraphs returns one paragraph for each distinct note of the pools. Limit 0 shows all.
func noteParagraphs(lines []*Line, limit int) []string {
	notes := lists.Distinct(lists.FlatMap(lines, func(l *Line) []string { return l.Notes }))
	paragraphs := lists.Map(notes, func(note string) string { return display.Sentence("note: " + display.Clean(note)) })
	if limit == 0 || len(paragraphs) <= limit+1 {
		return paragraphs
	}
	return append(paragraphs[:limit], "Not shown: "+display.Count(len(notes)-limit, "more note")+" (--limit 0 lists all).")
}

// totalsText counts the pools, the findings and the checks that lacked input, and says how to see more. A pipe
// leaves the complete counts to the summary on standard error.
func (t table) totalsText() string {
	d, lines := t.report, t.lines
	onTerminal := t.style.Width > 0

	sentences := []string{HealthCountsText(d) + "."}
	if onTerminal {
		sentences = append(sentences, allFindingsText(d.Findings()))
	} else if !t.style.Wide {
		sentences = append(sentences, unlistedFindingsText(t.findingsBesidesWorst()))
	}

	if n := d.summary.NotEvaluated; n > 0 {
		lackedInput := "Not evaluated: " + display.Count(n, "check") + " lacked input"
		if !t.style.Wide && !allManifests(lines) {
			sentences = append(sentences, lackedInput+"; -o wide shows what to add.")
		} else if onTerminal {
			sentences = append(sentences, lackedInput+".")
		}
	}
	sentences = append(sentences, "Specify a pool name for details.")
	if !d.Contexts && allManifests(lines) && hasDuplicateNames(lines) {
		sentences = append(sentences, "If several pools have the same name, pass the folder of the one that you mean to -f.")
	}
	return display.JoinNonEmpty(" ", sentences...)
}

// allFindingsText returns a text such as "Findings: 1 warning (rollout/blocked), 2 suppressed."
func allFindingsText(findings []*model.Finding) string {
	if len(findings) == 0 {
		return "No findings."
	}
	active := lists.Filter(findings, func(f *model.Finding) bool { return f.Suppressed == nil })
	counts := findingCounts(active)
	if suppressed := len(findings) - len(active); suppressed > 0 {
		counts = display.JoinNonEmpty(", ", counts, display.Thousands(suppressed)+" suppressed")
	}
	return "Findings: " + counts + "."
}

// unlistedFindingsText accounts for findings that the summary counts and the report does not name, or returns "".
func unlistedFindingsText(findings []*model.Finding) string {
	counted := lists.Filter(findings, func(f *model.Finding) bool { return f.Suppressed == nil })
	if len(counted) == 0 {
		return ""
	}
	return "Not shown: " + findingCounts(counted) + "."
}

// findingCounts returns a text such as "1 warning (nodepool/paused), 2 infos (nodepool/undetermined)".
func findingCounts(findings []*model.Finding) string {
	const namedRules = 3
	groups := lists.GroupBy(findings, func(f *model.Finding) model.Severity { return f.Severity })
	slices.SortFunc(groups, func(a, b []*model.Finding) int { return a[0].Severity.Rank() - b[0].Severity.Rank() })

	return strings.Join(lists.Map(groups, func(same []*model.Finding) string {
		rules := lists.SortedUnique(lists.Map(same, func(f *model.Finding) string { return f.Rule }))
		return display.Count(len(same), string(same[0].Severity)) + " (" + display.Some(rules, namedRules) + ")"
	}), ", ")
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
			name := l.Namespace + "/" + l.Cluster
			key := l.Context + name
			sum := byName[key]
			byName[key] = issueCounts{name: name, errors: sum.errors + errors, warnings: sum.warnings + warnings}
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

// hasDuplicateNames reports whether two pools have the same kind, namespace and name, as in two overlays.
func hasDuplicateNames(lines []*Line) bool {
	refs := lists.Map(lines, func(l *Line) model.ObjectRef {
		return model.ObjectRef{Kind: l.Kind, Namespace: l.Namespace, Name: l.Name}
	})
	return len(lists.Distinct(refs)) < len(refs)
}

// stateFootnotes is for NodePools whose input allows several states that all keep the same Secrets. The table
// shows the first of those states with a mark, and a footnote for each marked state names the alternatives.
func stateFootnotes(lines []*Line) []string {
	alternatives := map[nodepool.State][]nodepool.State{}
	for _, l := range lines {
		if l.showsOneOfSeveralStates() {
			shown, others := l.candidates[0], l.candidates[1:]
			alternatives[shown] = append(alternatives[shown], others...)
		}
	}

	var notes []string
	for _, shown := range slices.Sorted(maps.Keys(alternatives)) {
		states := append([]nodepool.State{shown}, lists.SortedUnique(alternatives[shown])...)
		notes = append(notes, secretstate.Footnote(states)+".")
	}
	return notes
}

// secretsWarnings returns one paragraph for each risk to the ignition Secrets, which names the NodePools at risk.
func secretsWarnings(lines []*Line, limit int) []string {
	atRisk := lists.Filter(lines, func(l *Line) bool { return secretsHazard(l) != "" })
	return lists.Map(lists.GroupBy(atRisk, secretsHazard), func(same []*Line) string {
		names := display.SomeOf(same, limit, func(l *Line) string { return l.Namespace + "/" + l.Name })
		return "Warning: for " + names + ", " + secretsHazard(same[0]) + "."
	})
}

// secretsHazard returns a warning if the state of a NodePool puts its ignition Secrets at risk, or may do so.
func secretsHazard(l *Line) string {
	switch {
	case l.tokenAtRisk:
		return TokenWarning
	case l.showsOneOfSeveralStates(): // A footnote names the other states.
		return ""
	case l.Reason() == health.Manifest: // A mere manifest allows any state.
		return ""
	}
	return secretstate.Hazard(l.candidates)
}
