package health

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Blocker is an entry of the output field blockedBy: an object that holds up the pool, such as a Machine
// whose drain a PodDisruptionBudget refuses. Reason is its category, here "drain".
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
func findBlockers(analysis cause.Analysis) (current, latent []Blocker) {
	for _, unmet := range analysis.Steps.OverdueOrBlocking {
		if unmet.ReportAs != steps.Blocking {
			continue // another finding reports it
		}

		switch {
		case analysis.Steps.ChangingOrUnavailable && unmet.PoolEffect != steps.BlocksNothing:
			current = append(current, newBlocker(analysis.Tree, unmet, unmet.BlockedBy()))
		case unmet.IsOverdue(), unmet.Step == Unpause:
			latent = append(latent, newBlocker(analysis.Tree, unmet, unmet.BlockedBy()))
		}
	}

	bySubject := func(a, b Blocker) int { return strings.Compare(a.Subject(), b.Subject()) }
	slices.SortStableFunc(current, bySubject)
	slices.SortStableFunc(latent, bySubject)
	return current, latent
}

func newBlocker(t *tree.Tree, unmet steps.Unmet, reason string) Blocker {
	b := Blocker{Problem: problemOf(unmet), Reason: reason, Remedy: text.Remedy(t, unmet), advice: text.StepAdvice(t, unmet)}
	b.Message = blockerMessage(unmet)
	b.adviceTemplate = text.AdviceTemplate(t, unmet)
	if unmet.IsRoutine() {
		b.routine = true
		b.advice = text.RoutineWait(unmet)
	}

	isCreatingInstance := reason == ByInfrastructure && !steps.IsDeletion(unmet.Step)
	if isCreatingInstance && text.NamesQuota(unmet.Condition.Message) {
		b.Reason = ByQuota
	}
	return b
}

// blockerMessage returns the condition's message, with its type or reason where that adds information.
func blockerMessage(unmet steps.Unmet) string {
	c := unmet.Condition
	message := c.Summary()

	switch {
	case unmet.Step == MachineConditions, unmet.Step == PoolConditions, unmet.Step == CountMachines:
		return conditions.Quote(c)
	case steps.IsDeletion(unmet.Step):
		if check := unmet.Object.Condition("HealthCheckSucceeded"); check.False() {
			return message + "; the Machine is being deleted because its health check failed: " + check.Summary()
		}
		return message
	case c.Type == "", conditions.HasGenericReason(c), strings.Contains(message, c.Reason):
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
	return r.Assessment.Ending.Around(advice)
}

// takeAdviceOfBlockers copies the advice of a better assessment. The blockers themselves stay, as findings quote them.
func (r *Report) takeAdviceOfBlockers(refined *Report) {
	type key struct {
		object *model.Object
		step   Step
	}
	better := map[key]Blocker{}
	for _, b := range refined.Blockers {
		better[key{b.Object, b.Step}] = b
	}

	for i, b := range r.Blockers {
		if updated, found := better[key{b.Object, b.Step}]; found {
			r.Blockers[i].advice, r.Blockers[i].adviceTemplate = updated.advice, updated.adviceTemplate
		}
	}
}

func (r *Report) routineWaits() []string {
	routine := lists.Filter(r.Blockers, func(b Blocker) bool { return b.routine })

	var waits []string
	for _, group := range lists.GroupBy(routine, func(b Blocker) Step { return b.Step }) {
		waits = append(waits, group[0].advice)
	}
	return waits
}
