package health

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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

func problemOf(u steps.Unmet) Problem {
	return newProblem(u.Step, u.Object.Object, u.Condition, u.Since)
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

// callerProblems lists the problems that the caller found itself (faults), or has its own lint rule
// for.
func callerProblems(faults []Fault, reported steps.List) []Problem {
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
	for _, u := range reported {
		if u.Step == FetchIgnition {
			problems = append(problems, problemOf(u))
		}
	}
	return problems
}

// reportedStep is what findings need of an unmet step. It does not keep the tree in memory.
type reportedStep struct {
	Problem
	causes  []chain.Link
	kind    steps.Kind
	effect  steps.Effect
	overdue bool
}

func newReportedStep(u steps.Unmet) reportedStep {
	return reportedStep{Problem: problemOf(u), causes: u.Causes, kind: u.Kind, effect: u.Effect, overdue: u.IsOverdue()}
}

// IsOverdue reports whether the assessment found that a condition has held up a step for longer than
// its time limit.
func IsOverdue(r *Report, step Step, c Condition) bool {
	return slices.ContainsFunc(r.reported, func(s reportedStep) bool {
		return s.overdue && s.Step == step && s.Condition.Type == c.Type && s.Condition.Reason == c.Reason
	})
}

// Blocker is an unmet step as the output field blockedBy lists it.
type Blocker struct {
	Problem
	Reason string
	// Remedy is "" where the advice of the step applies.
	Remedy string

	// routine is true for a wait that normal rollouts have, within its limit.
	routine bool
	// advice is for this object; for a routine wait, it only describes the wait. adviceTemplate is the
	// advice before its placeholders are filled in, by which blockers are grouped.
	advice, adviceTemplate string
}

// IsDrain reports whether a machine waits for its pods to go.
func (b Blocker) IsDrain() bool { return b.Step == Drain }

// WaitsForVolumes reports whether a machine whose pods are gone waits for their volumes.
func (b Blocker) WaitsForVolumes() bool { return b.Step == DetachVolumes }

// findBlockers returns the steps that block the pool's work, and those that would block the next rollout.
func findBlockers(analysis cause.Input) (current, latent []Blocker) {
	for _, u := range analysis.Steps.ReportedSteps {
		if u.Kind != steps.Blocking {
			continue // another finding reports it
		}

		switch {
		case analysis.Steps.Unsettled && u.Effect != steps.BlocksNothing:
			current = append(current, newBlocker(analysis.Tree, u, u.BlockedBy()))
		case u.IsOverdue(), u.Step == Unpause:
			latent = append(latent, newBlocker(analysis.Tree, u, u.BlockedBy()))
		}
	}

	bySubject := func(a, b Blocker) int { return strings.Compare(a.Subject(), b.Subject()) }
	slices.SortStableFunc(current, bySubject)
	slices.SortStableFunc(latent, bySubject)
	return current, latent
}

func newBlocker(t *tree.Tree, u steps.Unmet, reason string) Blocker {
	b := Blocker{Problem: problemOf(u), Reason: reason, Remedy: text.Remedy(t, u), advice: text.StepAdvice(t, u)}
	b.Message = blockerMessage(u)
	b.adviceTemplate = text.AdviceTemplate(t, u)
	if u.IsRoutine() {
		b.routine = true
		b.advice = text.RoutineWait(u)
	}

	isCreatingInstance := reason == ByInfrastructure && !steps.IsDeletion(u.Step)
	if isCreatingInstance && text.NamesQuota(u.Condition.Message) {
		b.Reason = ByQuota
	}
	return b
}

// blockerMessage returns the condition's message, with its type or reason where that adds information.
func blockerMessage(u steps.Unmet) string {
	c := u.Condition
	message := c.Summary()

	switch {
	case u.Step == MachineConditions, u.Step == PoolConditions, u.Step == CountMachines:
		return conditions.Quote(c)
	case steps.IsDeletion(u.Step):
		if check := u.Object.Condition("HealthCheckSucceeded"); check.False() {
			return message + "; the Machine is being deleted because its health check failed: " + check.Summary()
		}
		return message
	case c.Type == "", c.Generic(), strings.Contains(message, c.Reason):
		return message
	}
	return c.Reason + ": " + message
}

func (r *Report) actionableBlockers() []Blocker {
	return lists.Filter(r.Blockers, func(b Blocker) bool { return !b.routine })
}

// Advice returns each distinct piece of advice for the blockers that need action.
func (r *Report) Advice() []string {
	advice := []string{}
	for _, group := range lists.GroupBy(r.actionableBlockers(), func(b Blocker) string { return b.adviceTemplate }) {
		advice = append(advice, group[0].Subject()+": "+group[0].advice)
	}
	return advice
}

func (r *Report) routineWaits() []string {
	routine := lists.Filter(r.Blockers, func(b Blocker) bool { return b.routine })

	var waits []string
	for _, group := range lists.GroupBy(routine, func(b Blocker) Step { return b.Step }) {
		waits = append(waits, group[0].advice)
	}
	return waits
}
