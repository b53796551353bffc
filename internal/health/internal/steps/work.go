package steps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

// hasPendingWork reports whether machines have to be created, replaced or removed. That decides between
// two healths. A pool whose new Machine gets no Node has pending work, and becomes Stuck. A pool whose
// running Node goes down has none, and becomes Degraded.
func hasPendingWork(in *Input, found UnmetList) bool {
	_, controllerIsBehind := in.UnobservedEdit()
	c := in.Tree.Counts
	isOverdueWork := func(unmet Unmet) bool { return unmet.IsOverdue() && unmet.PoolEffect == ProvesPendingWork }

	switch {
	case in.Tree.Deleting(), controllerIsBehind, in.Tree.IsRollingOut():
		return true
	case tree.KnownUnequal(c.Desired, c.Total):
		return true // too few or too many machines
	case in.Tree.HasDeletingMachines(), len(in.RunningWork()) > 0: // a condition such as ScalingUp=True
		return true
	case found.AnyOverdueOrBlocking(isOverdueWork):
		return true // such as a stuck drain, which the counts need not show
	case slices.ContainsFunc(found, isUnfinishedUpgrade):
		return true
	}
	return awaitsFirstNode(in)
}

// isUnfinishedUpgrade reports whether a step shows that the machines lack the pool's version. The pool is
// then not Healthy even within the step's limit, or `wait` would succeed.
func isUnfinishedUpgrade(unmet Unmet) bool {
	return unmet.SpecialCase == WrongKubelet || unmet.SpecialCase == AwaitsControlPlaneUpgrade
}

// awaitsFirstNode reports whether a machine that the pool lacks has never had a healthy node.
func awaitsFirstNode(in *Input) bool {
	switch {
	case in.Tree.Availability == tree.Available:
		return false
	case slices.ContainsFunc(in.Tree.Machines, (*tree.Object).NeverHealthy):
		return true
	case in.Tree.Availability == tree.NotReported:
		return in.Tree.IsHostedControlPlane() && in.Tree.NeverAvailable()
	case in.Tree.InputHasAllMachines:
		return false
	}
	return poolStatusAwaitsFirstNode(in)
}

// poolStatusAwaitsFirstNode answers from the pool's own status, for an input that lacks Machines. The
// reason WaitingForNodeRef shows a new machine, and NodeNotFound one that has lost its Node.
func poolStatusAwaitsFirstNode(in *Input) bool {
	lostNode := false
	for _, o := range in.Tree.PoolLevelObjects {
		for _, c := range o.AbnormalConditions() {
			if c.LostNode() {
				lostNode = true
			} else if c.AwaitsNode() {
				return true
			}
		}
	}
	if lostNode {
		return false
	}

	// Without a total, the machines that are not available may not exist yet.
	mayNotExist := in.Tree.Counts.Total == nil && in.Tree.Manager != tree.NoMachines
	return mayNotExist || in.Tree.NeverAvailable()
}

// isChangingOrUnavailable reports whether machines are outdated, too few, too many or unavailable. Unlike
// hasPendingWork, it is also true if a Node is merely down. Replica counts can lag, so a blocked new
// Machine among the steps found so far counts too.
func isChangingOrUnavailable(in *Input, found UnmetList) bool {
	if in.Tree.Work != tree.NoWork || in.Tree.HasDeletingMachines() {
		return true
	}
	return found.AnyOverdueOrBlocking(blocksChange)
}

// blocksChange reports whether a step blocks an update or a new machine.
func blocksChange(unmet Unmet) bool {
	if unmet.ReportAs != Blocking {
		return false
	}
	if unmet.PoolEffect == ProvesPendingWork || unmet.IsTerminalFailure {
		return true
	}
	return unmet.Object.IsMachine() && unmet.Object.LacksNode()
}
