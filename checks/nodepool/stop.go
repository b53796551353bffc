package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// findSilentStop returns the first error that fails every reconcile without setting a condition, or the
// zero Stop. The HyperShift operator reconciles a NodePool in ordered steps, and can end early in three ways:
//
//	a failing condition  ValidReleaseImage is False                       activeBlock
//	an unreported error  the trust bundle ConfigMap has no ca-bundle.crt  p.silentStop
//	a pause              spec.pausedUntil is set                          Paused
//
// A reconcile.Stop gives the step and the reason for any of them.
func (p *Pool) findSilentStop() reconcile.Stop {
	if p.Deleting() || hasDuplicateKeys(p.Object) {
		return reconcile.Stop{}
	}

	for _, stop := range reconcile.Stops(reconcile.Input{Pool: p.Object, Cluster: p.HostedCluster, Snapshots: []*model.Snapshot{p.Snapshot}}) {
		if stop.Step > reconcile.Pause && p.Paused() {
			break // no reconcile gets that far
		}
		if stop.Step.Silent() {
			return stop
		}
	}
	return reconcile.Stop{}
}

// stepOfLastFailure returns the earliest step at which the last reconcile failed, or reconcile.None.
func (p *Pool) stepOfLastFailure() reconcile.Step {
	step := p.silentStop.Step
	for _, c := range p.Conditions.Blocking() {
		step = reconcile.First(step, reconcile.StepOf(c.Type, c.Message))
	}
	return step
}

// whereNextReconcileStops returns the earliest of the three, or the zero Stop if there is none.
func (p *Pool) whereNextReconcileStops() reconcile.Stop {
	stops := []reconcile.Stop{p.silentStop}
	if block, ok := p.activeBlock(); ok {
		stops = append(stops, reconcile.Stop{Step: reconcile.StepOf(block.Type, block.Message), Message: "condition " + block.Type + " stops the operator"})
	}
	if p.Paused() {
		stops = append(stops, reconcile.Stop{Step: reconcile.Pause, Message: "the pool is paused"})
	}

	var first reconcile.Stop
	for _, stop := range stops {
		if reconcile.First(first.Step, stop.Step) != first.Step { // This stop comes earlier.
			first = stop
		}
	}
	return first
}

// isPausedOrBlocked reports whether a pause or a failure kept the last reconcile from writing the
// workload.
func (p *Pool) isPausedOrBlocked() bool { return p.Paused() || p.stepOfLastFailure() != reconcile.None }

func (p *Pool) silentStopFault() health.Fault {
	message := p.silentStop.Message + ", so every reconcile fails"
	return health.Fault{
		Step:      health.OperatorReconcile,
		Object:    p.Object,
		Remedy:    p.silentStop.Advice + "; the HyperShift operator then retries by itself",
		Condition: health.Condition{Reason: "InvalidConfiguration", Message: message},
		Quoted:    &health.Problem{Object: p.Object, At: p.silentStop.At, Message: message},
	}
}
