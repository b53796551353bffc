package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// candidateStates returns the states that the pool can be in, the most likely first. There are several
// if the user's input lacks objects. For example, MachineSets without their Machines show that a
// rollout has begun, but not whether a drain blocks it: the pool is RollingOut or Blocked.
func (p *Pool) candidateStates() []State {
	_, paused := p.findPause()
	hasWork := p.hasWorkLeft()
	availabilityUnknown := p.Rollout.Available == nil && !p.comparison.isOfManagedControlPlane()
	switch {
	case p.isPoolOrClusterDeleting():
		return []State{Deleting}
	case paused:
		return []State{Paused}
	case len(p.BlockedBy) > 0:
		return []State{Blocked}
	case !p.comparison.countedAllOutdated:
		return p.statesWithoutFullComparison()
	case !hasWork && availabilityUnknown:
		p.noteMissingMachines("neither the status nor the Machines in the input say how many machines are available")
		return []State{Settled, Scaling}
	case !hasWork:
		return []State{Settled}
	}

	s := p.progressState()
	mayBeBlocked := s == RollingOut || s == Scaling
	if !p.comparison.sawAllMachineObjects && mayBeBlocked {
		p.noteMissingMachines("some Machines of the pool are not in the input, so a blocker may be missed")
		return []State{s, Blocked}
	}
	return []State{s}
}

// progressState returns the state of a pool that has work to do and is not blocked.
func (p *Pool) progressState() State {
	// With OnDelete, the controller replaces nothing until the user deletes a machine.
	nothingToReplace := p.outdatedCount() == 0 || p.isReplacedByHand()
	switch {
	case len(p.WaitingFor) > 0 && nothingToReplace:
		return Waiting
	case p.outdatedCount() > 0 && p.comparison.rolloutStarted, p.comparison.providerIsUpdating:
		return RollingOut
	case p.outdatedCount() > 0, p.pendingTopologyUpgrade != nil:
		return WillRoll
	}
	return Scaling
}

// statesWithoutFullComparison returns the possible states of a pool whose machines could not all be
// compared. An outdated machine or the counters in the status can still rule some out.
func (p *Pool) statesWithoutFullComparison() []State {
	rolling := []State{RollingOut, WillRoll, Blocked}
	if len(p.WaitingFor) > 0 || p.Rollout.How == rollout.OnDelete {
		rolling = []State{Waiting, Blocked}
	}

	switch {
	case p.hasPendingChange():
		return rolling
	case p.hasWorkLeft():
		return append([]State{Scaling}, rolling...)
	}
	return slices.Concat([]State{Settled, Scaling}, rolling)
}

// isRolloutActive returns whether machines are being replaced. A rollout that has begun and is now
// blocked counts as active, and a paused one does not.
func (p *Pool) isRolloutActive() nodepool.Answer {
	underWay := p.outdatedCount() > 0 && p.comparison.rolloutStarted
	switch {
	case p.isInState(Undetermined, Blocked) && !p.comparison.countedAllOutdated:
		return nodepool.Unknown
	case p.comparison.providerIsUpdating && p.isInState(RollingOut):
		return nodepool.Yes
	case underWay && p.isInState(RollingOut, Blocked, Undetermined):
		return nodepool.Yes
	}
	return nodepool.No
}

// isRolloutComplete returns whether the desired number of machines is up to date and available.
func (p *Pool) isRolloutComplete() nodepool.Answer {
	switch {
	case p.isInState(Blocked):
		return nodepool.No
	case p.comparison.countedAllOutdated && p.comparison.isOfManagedControlPlane():
		return nodepool.AnswerOf(!p.comparison.providerIsUpdating)
	case !p.comparison.countedAllOutdated, p.Rollout.Desired == nil, health.MayHaveIgnoredRollback(p.health.Assessment):
		return nodepool.Unknown
	case p.Rollout.Available == nil && p.outdatedCount() == 0:
		return nodepool.Unknown
	case p.hasWorkLeft():
		return nodepool.No
	}
	return nodepool.Yes
}

// hasWorkLeft reports whether machines have to be created, replaced or deleted.
func (p *Pool) hasWorkLeft() bool { return p.health.Moves() }
