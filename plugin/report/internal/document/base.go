package document

import (
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Summary counts the findings and objects of a report. Suppressed findings are not counted by severity.
type Summary struct {
	Errors       int              `json:"errors"`
	Warnings     int              `json:"warnings"`
	Infos        int              `json:"infos"`
	Suppressed   int              `json:"suppressed,omitempty"`
	NotEvaluated int              `json:"notEvaluated"`
	Objects      int              `json:"objects"`
	Read         *model.ReadStats `json:"read,omitempty"`
}

// Base is the part that reports of kind Report share. Each command's report embeds it, and writes its
// own JSON fields between Head and Tail.
type Base struct {
	Result  model.Result
	Summary Summary
	Name    string
	// groups caches findingGroups.
	groups [][]*model.Finding

	covered //nolint:unused // coverage.Of calls its method
}

// covered keeps the name of the embedded field out of the public API.
type covered = coverage.Holder //nolint:unused // Base embeds it

// Head is the start of a report in JSON.
type Head struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Command    string `json:"command"`
}

// Tail is the end of a report in JSON.
type Tail struct {
	Findings     []model.Finding      `json:"findings"`
	NotEvaluated []model.NotEvaluated `json:"notEvaluated"`
	Summary      Summary              `json:"summary"`
}

// HeadOf returns the Head of a report.
func HeadOf(b *Base) Head { return Head{APIVersion, "Report", b.Name} }

// TailOf returns the Tail of a report.
func TailOf(b *Base) Tail {
	return Tail{NonNil(b.Result.Findings), NonNil(b.Result.NotEvaluated), b.Summary}
}

// Command returns the command's name.
func (b *Base) Command() string { return b.Name }

// Findings returns pointers to the findings.
func (b *Base) Findings() []*model.Finding { return Pointers(b.Result.Findings) }

// Add appends a finding; Seal sorts it in.
func (b *Base) Add(f model.Finding) { b.Result.Findings = append(b.Result.Findings, f) }

// NotEvaluated lists the checks that lacked input.
func (b *Base) NotEvaluated() []model.NotEvaluated { return b.Result.NotEvaluated }

// Seal sorts and counts the findings.
func (b *Base) Seal() {
	b.Result.Sort()
	Recount(b)
}

// Recount fills in the counts of the summary.
func Recount(b *Base) {
	s, findings := &b.Summary, b.Result.Findings
	b.groups = nil
	s.Errors, s.Warnings, s.Infos = model.CountBySeverity(findings)
	s.Suppressed = len(findings) - s.Errors - s.Warnings - s.Infos
	s.NotEvaluated = len(b.Result.NotEvaluated)
}

// SummaryLine says in one line what was looked at and found.
func (b *Base) SummaryLine() string { return SummaryLine(b, b.findingGroups()) }

// SummaryLine returns a line such as "9 errors of 2 kinds, 0 warnings, 0 infos in 30 objects". Each of
// the groups is one kind.
func SummaryLine(b *Base, groups [][]*model.Finding) string {
	s := b.Summary
	groupCounts := b.countGroups(groups)
	parts := []string{
		display.Count(s.Errors, "error") + groupCounts.kindsSuffix(model.Error, s.Errors), display.Count(s.Warnings, "warning") + groupCounts.kindsSuffix(model.Warning, s.Warnings),
		display.Count(s.Infos, "info") + groupCounts.kindsSuffix(model.Info, s.Infos),
	}
	if s.Suppressed > 0 {
		parts = append(parts, strconv.Itoa(s.Suppressed)+" suppressed")
	}
	if s.NotEvaluated > 0 {
		parts = append(parts, strconv.Itoa(s.NotEvaluated)+" not evaluated"+groupCounts.kindsSuffix("", s.NotEvaluated))
	}
	line := strings.Join(parts, ", ")

	var scope []string
	if s.Objects > 0 {
		scope = append(scope, display.Count(s.Objects, "object"))
	}
	if s.Read != nil && s.Read.Files > 0 {
		scope = append(scope, display.Count(s.Read.Files, "file"))
	}
	if len(scope) > 0 {
		line += " in " + strings.Join(scope, " of ")
	}
	return line
}

// groupCounts counts, by severity, the groups of entries that differ only in their object. The empty
// severity counts "not evaluated" notes.
type groupCounts map[model.Severity]int

func (b *Base) countGroups(groups [][]*model.Finding) groupCounts {
	out := groupCounts{"": len(GroupByKey(b.Result.NotEvaluated, noteKey))}
	for _, same := range groups {
		if same[0].Suppressed == nil {
			out[same[0].Severity]++
		}
	}
	return out
}

// findingGroups groups the findings that differ only in their object.
func (b *Base) findingGroups() [][]*model.Finding {
	if b.groups == nil {
		b.groups = GroupByKey(b.Findings(), FindingKey)
	}
	return b.groups
}

// BaseText returns the findings and notes as text, which ends a text report.
func BaseText(b *Base, style display.Style) string {
	if style.Wide {
		return FindingsText(b.Findings(), b.Result.NotEvaluated, style)
	}
	return GroupsText(b.findingGroups(), b.Result.NotEvaluated, style)
}

// kindsSuffix returns a text such as " of 3 kinds" if there are many entries and some repeat.
func (counts groupCounts) kindsSuffix(s model.Severity, n int) string {
	if n <= display.Few || counts[s] == n {
		return ""
	}
	return " of " + display.Count(counts[s], "kind")
}

// Pointers returns a pointer to each element.
func Pointers(list []model.Finding) []*model.Finding {
	out := make([]*model.Finding, len(list))
	for i := range list {
		out[i] = &list[i]
	}
	return out
}

// Values is the inverse of Pointers.
func Values(list []*model.Finding) []model.Finding {
	return lists.Map(list, func(f *model.Finding) model.Finding { return *f })
}

// NonNil returns the list, or an empty one that JSON shows as [].
func NonNil[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
