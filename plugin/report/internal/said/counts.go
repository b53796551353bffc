package said

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Show records that the report shows a finding with its severity.
func (r *Record) Show(f *model.Finding) {
	if f.Suppressed == nil {
		r.severities[f.Severity] = true
	}
}

// lacks reports whether the summary counts a finding, while the report has shown none of its severity.
func (r *Record) lacks(f *model.Finding) bool {
	return f.Suppressed == nil && !r.severities[f.Severity]
}

// Remainder accounts for the summary's counts of the severities that the report has not shown. It returns a
// sentence for the end of the report, or "".
func (r *Record) Remainder(findings []*model.Finding) string {
	if lacking := lists.Filter(findings, r.lacks); len(lacking) > 0 {
		return "Not listed above: " + Counts(lacking) + "."
	}
	return ""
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
