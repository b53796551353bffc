package document

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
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
	// Coverage records what the run could and could not examine.
	Coverage coverage.Record `json:"-"`

	policy coverage.Policy
}

// AddCoverage adds a record, and its notes to the result. The exit code and a stored report then reflect
// everything that the verdict does.
func (b *Base) AddCoverage(r coverage.Record) {
	b.Result.NotEvaluated = append(b.Result.NotEvaluated, r.Notes()...)
	b.Coverage = append(b.Coverage, r...)
}

// SetPolicy tells the report which policy decides the exit code, so that its verdict agrees.
func (b *Base) SetPolicy(p coverage.Policy) { b.policy = p }

// Policy returns what SetPolicy has stored. By default, errors fail the run.
func (b *Base) Policy() coverage.Policy {
	p := b.policy
	p.FailOn = cmp.Or(p.FailOn, string(model.Error))
	return p
}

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

// Head returns the Head of a report.
func (b *Base) Head() Head { return Head{APIVersion, "Report", b.Name} }

// Tail returns the Tail of a report.
func (b *Base) Tail() Tail {
	return Tail{lists.NonNil(b.Result.Findings), lists.NonNil(b.Result.NotEvaluated), b.Summary}
}

// Command returns the command's name.
func (b *Base) Command() string { return b.Name }

// Findings returns pointers to the findings.
func (b *Base) Findings() []*model.Finding { return lists.Pointers(b.Result.Findings) }

// Add appends a finding; Seal sorts it in.
func (b *Base) Add(f model.Finding) { b.Result.Findings = append(b.Result.Findings, f) }

// NotEvaluated lists the checks that lacked input.
func (b *Base) NotEvaluated() []model.NotEvaluated { return b.Result.NotEvaluated }

// Seal sorts and counts the findings.
func (b *Base) Seal() {
	b.Result.Sort()
	b.Recount()
}

// Recount fills in the counts of the summary.
func (b *Base) Recount() {
	s, findings := &b.Summary, b.Result.Findings
	s.Errors, s.Warnings, s.Infos = model.CountBySeverity(findings)
	s.Suppressed = len(findings) - s.Errors - s.Warnings - s.Infos
	s.NotEvaluated = len(b.Result.NotEvaluated)
}

// FindingsText returns the findings and notes as text, which ends a text report.
func (b *Base) FindingsText(style display.Style) string {
	return FindingsText(b.Findings(), b.Result.NotEvaluated, style)
}

// Values is the inverse of lists.Pointers.
func Values(list []*model.Finding) []model.Finding {
	return lists.Map(list, func(f *model.Finding) model.Finding { return *f })
}

// OutcomeText says whether the run passes, in the words with which a verdict begins.
func (b *Base) OutcomeText() string {
	return b.Policy().Describe(b.Findings(), b.NotEvaluated())
}

// FailingRulesText names the rules whose findings fail the run. It returns "" if there is none.
func (b *Base) FailingRulesText() string {
	return RulesText(b.Policy().Decide(b.Findings(), b.NotEvaluated()).Findings)
}

// RulesText names the first few rules of some findings, and counts the others.
func RulesText(findings []*model.Finding) string {
	const shownRules = 3
	return display.Some(lists.Distinct(lists.Map(findings, func(f *model.Finding) string { return f.Rule })), shownRules)
}

// WriteVerdict writes the first line of a report.
func WriteVerdict(p *display.Page, verdict string) {
	p.Line(p.Bold(p.Wrap("Verdict: "+verdict, "", "  ")))
}
