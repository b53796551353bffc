package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// blockedBy describes everything that keeps the pool's rollout from advancing, including waits by
// design such as a pause.
func blockedBy(r *health.Report) []string {
	out := []string{}
	for _, hold := range r.Holds {
		switch {
		case hold.Kind == health.HoldOnDelete:
			out = append(out, "strategy OnDelete: machines are replaced only when you delete them")
		case hold.Kind == health.HoldPaused && hold.Object == r.Pool:
			out = append(out, "the pool is paused (spec.pausedUntil)")
		}
	}

	for _, stop := range r.Ruled(health.OperatorReconcile) { // Ruled lists the problems at that step
		if !stop.Advisory {
			out = append(out, stop.Message)
		}
	}

	for _, failure := range r.Ruled(health.UpdateMachines) {
		out = append(out, "the in-place upgrade failed: "+failure.Message)
	}

	for _, b := range r.Blockers {
		out = append(out, b.Subject()+" "+Describe(b))
	}
	return out
}

// InPlaceFailure finds the condition that reports a failed in-place upgrade.
func (p *Pool) InPlaceFailure() (Condition, bool) {
	for _, typ := range []string{UpdatingConfig, UpdatingVersion} {
		c, _ := p.Conditions.Get(typ)
		if c.False() && c.Reason == InPlaceFailed {
			return c, true
		}
	}
	return Condition{}, false
}

// Describe returns what is wrong with a blocker (an object that holds up the pool), as the rest of a
// sentence that begins with the object's name.
func Describe(b health.Blocker) string {
	isMachine := b.Object.GroupKind() == model.MachineKind
	switch {
	case b.Reason == health.ByPause && b.Remedy == "":
		return "is paused: remove its annotation " + wellknown.PausedAnnotation
	case b.WaitsForVolumes():
		return "is waiting for its volumes to detach (spec.nodeVolumeDetachTimeout limits the wait): " + b.Message
	case b.Reason == health.ByDrain:
		return "is waiting for its node to drain: " + b.Message
	case b.Reason == health.ByRemediation:
		return "is waiting for remediation: " + b.Message
	case !isMachine:
		return "blocks the pool (" + b.Reason + "): " + b.Message
	case b.Step == health.DeletionHooks:
		return "is waiting for a deletion hook: " + b.Message
	case newMachine(b.Object).Deleting:
		return "is stuck in deletion: " + b.Message
	case newMachine(b.Object).Node == "":
		return "has not become a node: " + b.Message
	}
	return "is unhealthy: " + b.Message
}
