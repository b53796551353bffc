package said

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// findingKind is what a summary or a table says of a finding.
type findingKind struct {
	severity model.Severity
	rule     string
}

// Show records that the report names a finding, which may stand for several of its kind.
func (r *Record) Show(f *model.Finding, count int) {
	if f.Suppressed == nil {
		r.shown[findingKind{f.Severity, f.Rule}] += count
	}
}

// Remainder accounts for those of the summary's findings that the report has not named, so that both add up. It
// returns a sentence for the end of the report, or "".
func (r *Record) Remainder(counted []*model.Finding) string {
	shown := maps.Clone(r.shown)
	var lacking []*model.Finding
	for _, f := range counted {
		switch kind := (findingKind{f.Severity, f.Rule}); {
		case f.Suppressed != nil: // The summary counts these apart.
		case shown[kind] > 0:
			shown[kind]--
		default:
			lacking = append(lacking, f)
		}
	}
	if len(lacking) == 0 {
		return ""
	}
	return "Not listed above: " + Counts(lacking) + "."
}

// Counts returns a text such as "1 warning (nodepool/paused), 2 infos (nodepool/undetermined)".
func Counts(findings []*model.Finding) string {
	const namedRules = 3
	groups := lists.GroupBy(findings, func(f *model.Finding) model.Severity { return f.Severity })
	slices.SortFunc(groups, func(a, b []*model.Finding) int { return a[0].Severity.Rank() - b[0].Severity.Rank() })

	return strings.Join(lists.Map(groups, func(same []*model.Finding) string {
		rules := lists.SortedUnique(lists.Map(same, func(f *model.Finding) string { return f.Rule }))
		return display.Count(len(same), string(same[0].Severity)) + " (" + display.Some(rules, namedRules) + ")"
	}), ", ")
}
