package coverage

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Describe returns the words with which a verdict begins, such as "passes" or "fails with an error".
func (p Policy) Describe(findings []*model.Finding, notes []model.NotEvaluated) string {
	switch outcome := p.Decide(findings, notes); {
	case outcome.Status == Broken:
		return "fails with an internal error"
	case outcome.Status == Failed:
		return FailsWith(outcome.Findings)
	case outcome.Status == Incomplete:
		return "fails as incomplete"
	case slices.ContainsFunc(findings, Policy{FailOn: string(model.Error)}.Fails):
		return "passes " + OnlyByWaiver
	}
	return "passes"
}

// OnlyByWaiver qualifies the pass of a run that has errors.
const OnlyByWaiver = "only because of --fail-on never"

// FailsWith names the worst severity of at least one finding. It gives no number, which would compete with
// that of the summary.
func FailsWith(failing []*model.Finding) string {
	worst := slices.MinFunc(failing, func(a, b *model.Finding) int { return a.Severity.Rank() - b.Severity.Rank() }).Severity
	switch {
	case len(lists.Filter(failing, func(f *model.Finding) bool { return f.Severity == worst })) > 1:
		return "fails with " + string(worst) + "s"
	case worst == model.Warning:
		return "fails with a warning"
	}
	return "fails with an " + string(worst)
}
