package health

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// Problem is an unmet step (work that a controller has not finished), as findings quote it.
type Problem struct {
	Step   Step
	Object *model.Object
	// At is the field in Object that reports it.
	At model.Value
	// Message is the controller's own, if it gives one.
	Message   string
	Condition Condition
	// Since is when the step began or last advanced, zero when that is not recorded.
	Since time.Time
	// Advisory is true if the problem changes no health. See Fault.Advisory.
	Advisory bool
}

func newProblem(step Step, o *model.Object, c Condition, since time.Time) Problem {
	return Problem{Step: step, Object: o, At: c.Value, Message: conditions.Quote(c), Condition: c, Since: since}
}

func problemOf(unmet steps.Unmet) Problem {
	return newProblem(unmet.Step, unmet.Object.Object, unmet.Condition, unmet.Since)
}

// Subject is "Kind/name".
func (p Problem) Subject() string { return p.Object.Kind + "/" + p.Object.Name }

// Related turns the problem into a detail of a finding.
func (p Problem) Related() model.Related {
	return model.Related{Subject: p.Subject(), Message: p.Message, Position: p.Object.At(p.At)}
}

// isSameReport reports whether objects of one kind report one step in the same words.
func (p Problem) isSameReport(other Problem) bool {
	words := func(c Condition) [3]string { return [3]string{c.Type, c.Reason, c.Message} }
	if p.Step != other.Step || p.Object.Kind != other.Object.Kind {
		return false
	}
	return words(p.Condition) == words(other.Condition)
}

// callerProblems lists the problems that the lint rules for one kind of pool report, rather than the
// general rules of this package. Most were passed in as faults, such as a missing bootstrap Secret.
func callerProblems(faults []Fault, reported steps.UnmetList) []Problem {
	var problems []Problem
	for _, f := range faults {
		if f.Rule != "" {
			continue // the fault carries its own finding
		}

		p := newProblem(f.Step, f.Object, f.Condition, f.Condition.Changed)
		if f.Quoted != nil {
			p = *f.Quoted
		}
		p.Step = f.Step
		p.Advisory = f.Advisory
		problems = append(problems, p)
	}

	// The caller also has a rule for FetchIgnition, although this package finds that step.
	for _, unmet := range reported {
		if unmet.Step == FetchIgnition {
			problems = append(problems, problemOf(unmet))
		}
	}
	return problems
}

// reportedStep is what findings need of an unmet step. It does not keep the tree in memory.
type reportedStep struct {
	Problem
	causes  []chain.Link
	kind    steps.FindingKind
	effect  steps.Effect
	overdue bool
}

func newReportedStep(unmet steps.Unmet) reportedStep {
	return reportedStep{Problem: problemOf(unmet), causes: unmet.Causes, kind: unmet.ReportAs, effect: unmet.PoolEffect, overdue: unmet.IsOverdue()}
}

// IsOverdue reports whether the assessment found that a condition has held up a step for longer than
// its time limit.
func IsOverdue(r *Report, step Step, c Condition) bool {
	return slices.ContainsFunc(r.reported, func(s reportedStep) bool {
		return s.overdue && s.Step == step && s.Condition.Type == c.Type && s.Condition.Reason == c.Reason
	})
}
