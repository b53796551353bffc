package coverage

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

// Status is the overall result of a run. The exit code and the verdict both come from it.
type Status int

// The statuses, in their order of precedence.
const (
	// Broken is for a run in which a rule hit a bug.
	Broken Status = iota
	// Failed is for a run with a failing finding.
	Failed
	// Incomplete is for a run that only --require-complete fails.
	Incomplete
	// Passed is for any other.
	Passed
)

// Outcome is a status with the findings and notes that lead to it.
type Outcome struct {
	Status   Status
	Findings []*model.Finding
	Notes    []model.NotEvaluated
}

// Policy has the values of --fail-on and --require-complete.
type Policy struct {
	FailOn          string
	RequireComplete bool
	// ReportOnly is true for a preflight that exits with 0 whatever Decide returns.
	ReportOnly bool
}

// Fails reports whether a finding fails the run.
func (p Policy) Fails(f *model.Finding) bool {
	if f.Suppressed != nil || p.FailOn == "never" {
		return false
	}
	return f.Severity.Rank() <= model.Severity(p.FailOn).Rank()
}

// Decide returns the outcome for the findings and notes of a report, after its Record was added.
func (p Policy) Decide(findings []*model.Finding, notes []model.NotEvaluated) Outcome {
	failing := lists.Filter(findings, p.Fails)
	switch {
	case slices.ContainsFunc(notes, isBug):
		return Outcome{Status: Broken, Findings: failing, Notes: lists.Filter(notes, isBug)}
	case len(failing) > 0:
		return Outcome{Status: Failed, Findings: failing}
	case p.RequireComplete && evidence.Incomplete(notes):
		return Outcome{Status: Incomplete, Notes: lists.Filter(notes, evidence.Required)}
	}
	return Outcome{Status: Passed}
}

func isBug(n model.NotEvaluated) bool { return n.ID == model.InternalError }
