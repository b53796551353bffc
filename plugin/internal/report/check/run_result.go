package check

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
)

// runResult says whether a run of `check` passes. The verdict tells two kinds of failure apart: a change
// with a mistake must be corrected, while a rollout that a limit such as --no-rollout blocks can be approved.
type runResult struct {
	status runStatus
	// actual decides the exit code. Its findings are split into those that the printed approve command resolves,
	// and the others.
	actual                   coverage.Outcome
	approvable, unapprovable []*model.Finding
	// failureWaived is true if the run passes only because of --fail-on never.
	failureWaived bool
	// severity is the worst that fails the run. failingCount counts the mistakes of that severity.
	severity     model.Severity
	failingCount int
	// failedChecks are the lint and render-version failures among those mistakes.
	failedChecks failedChecks
}

// runStatus says whether the run passes, and if not, why.
type runStatus int

const (
	statusUngated    runStatus = iota // it passes, and no limit is set
	statusAllowed                     // it passes the limits
	statusIncomplete                  // --require-complete or a bug fails it
	statusFailed                      // a finding fails it
	statusBlocked                     // a limit fails it
)

func (s runStatus) isCausedByFinding() bool { return s == statusFailed || s == statusBlocked }

func (d *Check) runResult(findings []*model.Finding) runResult {
	// --fail-on never is judged like the default at first, so that the verdict still mentions errors.
	failOn := d.FailOn
	if failOn == "" || failOn == "never" {
		failOn = string(model.Error)
	}
	outcome := d.outcome(failOn)

	result := runResult{status: d.runStatus(findings, outcome), actual: d.outcome(d.FailOn)}
	result.approvable = lists.Filter(result.actual.Findings, d.isResolvedByApproval)
	result.unapprovable = slices.DeleteFunc(slices.Clone(result.actual.Findings), d.isResolvedByApproval)
	if failing := outcome.Findings; len(failing) > 0 {
		// Error has the lowest rank.
		worst := slices.MinFunc(failing, func(a, b *model.Finding) int { return a.Severity.Rank() - b.Severity.Rank() })
		mistakes := lists.Filter(failing, func(f *model.Finding) bool { return f.Severity == worst.Severity && !isAboutLimit(f) })
		result.severity, result.failingCount = worst.Severity, len(mistakes)
	}
	result.failedChecks = findFailedChecks(findings, result.severity)

	// Now apply the real --fail-on never. It waives the findings, but --require-complete can still fail the run.
	if d.FailOn == "never" && result.status.isCausedByFinding() {
		result.failureWaived = result.actual.Status == coverage.Passed
	}
	return result
}

func (d *Check) runStatus(findings []*model.Finding, outcome coverage.Outcome) runStatus {
	exceedsLimit := func(f *model.Finding) bool { return f.Suppressed == nil && isAboutLimit(f) }
	hasLimits := d.gated
	switch {
	case slices.ContainsFunc(findings, exceedsLimit):
		return statusBlocked
	case len(outcome.Findings) > 0:
		return statusFailed
	case outcome.Status != coverage.Passed:
		return statusIncomplete
	case hasLimits:
		return statusAllowed
	}
	return statusUngated
}

func isAboutLimit(f *model.Finding) bool { return gate.Enforces(f.Rule) }

// outcome applies the policy behind the exit code. The result lists the findings that fail the run.
func (d *Check) outcome(failOn string) coverage.Outcome {
	return d.policy(failOn).Decide(d.Findings(), d.NotEvaluated())
}

func (d *Check) policy(failOn string) coverage.Policy {
	return coverage.Policy{FailOn: cmp.Or(failOn, string(model.Error)), RequireComplete: d.RequireComplete}
}

// failsByFinding reports whether a finding makes the run fail.
func (v *Verdict) failsByFinding() bool {
	return v.run.status.isCausedByFinding() && !v.run.failureWaived
}
