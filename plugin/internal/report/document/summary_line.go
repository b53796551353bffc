package document

import (
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// SummaryLine says in one line what was looked at and found.
func (b *Base) SummaryLine() string { return SummaryLine(b, GroupByKey(b.Findings(), FindingKey)) }

// SummaryLine returns a line such as "9 errors of 2 kinds, 0 warnings, 0 infos in 30 objects". A fleet repeats
// the same finding for many objects, so the line also says how many different problems there are. Each of the
// groups is one kind.
func SummaryLine(b *Base, groups [][]*model.Finding) string {
	kinds := map[model.Severity]int{}
	for _, same := range groups {
		if same[0].Suppressed == nil {
			kinds[same[0].Severity]++
		}
	}

	s := b.Summary
	parts := []string{
		display.Count(s.Errors, "error") + kindsSuffix(s.Errors, kinds[model.Error]),
		display.Count(s.Warnings, "warning") + kindsSuffix(s.Warnings, kinds[model.Warning]),
		display.Count(s.Infos, "info") + kindsSuffix(s.Infos, kinds[model.Info]),
	}
	if s.Suppressed > 0 {
		parts = append(parts, strconv.Itoa(s.Suppressed)+" suppressed")
	}
	if s.NotEvaluated > 0 {
		noteKinds := len(GroupByKey(b.Result.NotEvaluated, noteKey))
		parts = append(parts, strconv.Itoa(s.NotEvaluated)+" not evaluated"+kindsSuffix(s.NotEvaluated, noteKinds))
	}
	return display.JoinNonEmpty(" in ", strings.Join(parts, ", "), inputSizeText(s))
}

// kindsSuffix returns a text such as " of 3 kinds" if there are many entries and some repeat.
func kindsSuffix(entries, kinds int) string {
	if entries <= display.Few || kinds == entries {
		return ""
	}
	return " of " + display.Count(kinds, "kind")
}

// inputSizeText returns a text such as "3 objects of 2 files", or "" if neither was counted.
func inputSizeText(s Summary) string {
	var parts []string
	if s.Objects > 0 {
		parts = append(parts, display.Count(s.Objects, "object"))
	}
	if s.Read != nil && s.Read.Files > 0 {
		parts = append(parts, display.Count(s.Read.Files, "file"))
	}
	return strings.Join(parts, " of ")
}
