package document

import (
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Summary counts what a report holds. Suppressed findings do not count.
type Summary struct {
	Errors       int              `json:"errors"`
	Warnings     int              `json:"warnings"`
	Infos        int              `json:"infos"`
	Suppressed   int              `json:"suppressed,omitempty"`
	NotEvaluated int              `json:"notEvaluated"`
	Objects      int              `json:"objects"`
	Read         *model.ReadStats `json:"read,omitempty"`
}

// Base is the part that reports of kind Report share. Commands embed it, and write their
// own fields between the head and the tail.
type Base struct {
	Result  model.Result
	Summary Summary
	Name    string
	// groups are the findings that say the same, made when they are first asked for.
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

// HeadOf names the kind and the command.
func HeadOf(b *Base) Head { return Head{APIVersion, "Report", b.Name} }

// TailOf has the findings and their counts.
func TailOf(b *Base) Tail {
	return Tail{NonNil(b.Result.Findings), NonNil(b.Result.NotEvaluated), b.Summary}
}

// Command returns the command's name.
func (b *Base) Command() string { return b.Name }

// Findings points at the findings.
func (b *Base) Findings() []*model.Finding { return Pointers(b.Result.Findings) }

// Add appends a finding; Seal sorts it in.
func (b *Base) Add(f model.Finding) { b.Result.Findings = append(b.Result.Findings, f) }

// NotEvaluated lists the missing evidence.
func (b *Base) NotEvaluated() []model.NotEvaluated { return b.Result.NotEvaluated }

// Seal sorts the findings and counts.
func (b *Base) Seal() {
	b.Result.Sort()
	Recount(b)
}

// Recount fills in the counts of the summary.
func Recount(b *Base) {
	s, findings := &b.Summary, b.Result.Findings
	b.groups = nil
	s.Errors, s.Warnings, s.Infos = model.Count(findings)
	s.Suppressed = len(findings) - s.Errors - s.Warnings - s.Infos
	s.NotEvaluated = len(b.Result.NotEvaluated)
}

// SummaryLine says in one line what was looked at and found.
func (b *Base) SummaryLine() string { return SummaryLine(b, b.said()) }

// SummaryLine counts each group of findings as one kind.
func SummaryLine(b *Base, groups [][]*model.Finding) string {
	s := b.Summary
	kinds := b.kinds(groups)
	parts := []string{
		display.Count(s.Errors, "error") + kinds.of(model.Error, s.Errors), display.Count(s.Warnings, "warning") + kinds.of(model.Warning, s.Warnings),
		display.Count(s.Infos, "info") + kinds.of(model.Info, s.Infos),
	}
	if s.Suppressed > 0 {
		parts = append(parts, strconv.Itoa(s.Suppressed)+" suppressed")
	}
	if s.NotEvaluated > 0 {
		parts = append(parts, strconv.Itoa(s.NotEvaluated)+" not evaluated"+kinds.of("", s.NotEvaluated))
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

// kinds counts entries that differ in more than their object, by severity; those of
// missing evidence have none.
type kinds map[model.Severity]int

func (b *Base) kinds(groups [][]*model.Finding) kinds {
	out := kinds{"": len(Alike(b.Result.NotEvaluated, noteGist))}
	for _, same := range groups {
		if same[0].Suppressed == nil {
			out[same[0].Severity]++
		}
	}
	return out
}

func (b *Base) said() [][]*model.Finding {
	if b.groups == nil {
		b.groups = Alike(b.Findings(), FindingGist)
	}
	return b.groups
}

// BaseText is the end of the page for people.
func BaseText(b *Base, style display.Style) string {
	if style.Wide {
		return FindingsText(b.Findings(), b.Result.NotEvaluated, style)
	}
	return GroupsText(b.said(), b.Result.NotEvaluated, style)
}

// of is " of 3 kinds" where that says much more than the number of entries.
func (k kinds) of(s model.Severity, n int) string {
	if n <= display.Few || k[s] == n {
		return ""
	}
	return " of " + display.Count(k[s], "kind")
}

// Pointers returns a pointer to each element.
func Pointers(list []model.Finding) []*model.Finding {
	out := make([]*model.Finding, len(list))
	for i := range list {
		out[i] = &list[i]
	}
	return out
}

// Values are the findings that Pointers points at.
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
