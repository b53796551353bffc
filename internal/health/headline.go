package health

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Headline names the pool's worst problem in one sentence, "" when it has none.
func (r *Report) Headline() string {
	switch {
	case r.deletionIsStuck():
		return "The deletion is stuck."
	case r.Deleting():
		return ""
	case len(r.actionableBlockers()) > 0:
		return "Blocked by " + blockerNames(r.actionableBlockers()) + "."
	case r.hasStepOfKind(steps.Looping):
		return "New machines do not join, and seem to be replaced in a loop."
	case r.hasStepOfKind(steps.Stalled):
		return "No progress is visible."
	case len(r.Latent) > 0:
		return r.Latent[0].Subject() + " has a problem that may block the next rollout."
	}

	if failing := r.stepsWithoutOtherFinding(); len(failing) > 0 {
		return failing[0].Subject() + " has been unhealthy for " + r.ageAndTime(failing[0].Since) + "."
	}
	return ""
}

func blockerNames(blockers []Blocker) string {
	names := blockers[0].Subject() + " (" + blockers[0].Reason + ")"
	if more := len(blockers) - 1; more > 0 {
		names += fmt.Sprintf(" and %d more", more)
	}
	return names
}

// stepsWithoutOtherFinding returns the failing conditions that no other finding quotes.
func (r *Report) stepsWithoutOtherFinding() []reportedStep {
	if r.otherFindingCoversConditions() {
		return r.stepsOfKind(steps.Invalid)
	}
	return lists.Filter(r.reported, func(s reportedStep) bool { return s.kind == steps.Invalid || s.kind == steps.Unhealthy })
}

// otherFindingCoversConditions reports whether the pool gets a more specific finding, which lists the
// failing conditions as its details. Routine waits do not count, as they must not hide a failure.
func (r *Report) otherFindingCoversConditions() bool {
	isBlocked := len(r.actionableBlockers()) > 0 && !r.Paused
	nextRolloutIsBlocked := len(r.Latent) > 0
	if isBlocked || nextRolloutIsBlocked || r.hasStepOfKind(steps.Stalled) || r.hasStepOfKind(steps.Looping) {
		return true
	}
	return slices.ContainsFunc(r.reported, func(s reportedStep) bool { return s.kind == steps.DedicatedFinding && s.effect != steps.BlocksNothing })
}
