package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// blockedScaling returns the unmet step of a pool or MachineSet whose controller says that it cannot add
// or remove a machine, as in:
//
//	type: ScalingUp
//	status: "True"
//	message: ... is blocked because: ... ("KubeadmVersionSkew" preflight check failed)
//
// An unmet step is unfinished work, which makes the pool unhealthy once its State is Overdue. The caller has
// put the condition and its object into unmet. The result is empty if an earlier step covers it.
func blockedScaling(in *Input, unmet Unmet, earlier UnmetList) UnmetList {
	c := unmet.Condition
	if c.AwaitsMembers() {
		return waitForMembers(in, unmet, earlier)
	}
	isSameObjectsCreationStep := func(other Unmet) bool { return other.Object == unmet.Object && IsAtOrBefore(other.Step, CreateMachine) }
	if earlier.AnyOverdueOrBlocking(isSameObjectsCreationStep) {
		return nil // already reported by the condition of the other API version
	}

	unmet.Step = CreateMachine
	if c.AwaitsControlPlane() {
		return UnmetList{waitForStableControlPlane(in, unmet)}
	}

	unmet.State = BlockingWithinLimit
	unmet = unmet.overdueAfter(in.Clock, limits.Blocked.Duration())

	// blockedBy is the reason that the output shows, and SpecialCase selects the advice.
	switch {
	case conditions.ReportsVersionSkew(c):
		unmet.blockedBy = ByPreflight
		unmet.SpecialCase = VersionSkew
	case c.PreflightFailed():
		unmet.blockedBy = ByPreflight
		unmet.SpecialCase = PreflightCheck
	case c.LacksBootstrapTemplate():
		unmet.blockedBy = ByBootstrap
	}
	return UnmetList{unmet}
}

// waitForMembers evaluates a control plane that waits for its members before it scales. That condition
// is normal during a rollout, so it is reported only if no earlier step and no failed preflight check
// explains the wait.
func waitForMembers(in *Input, unmet Unmet, earlier UnmetList) UnmetList {
	if earlier.explainsPoolStatus() || slices.ContainsFunc(unmet.Object.AbnormalConditions(), isPreflight) {
		return nil
	}

	unmet.Step = PoolConditions // The wait concerns the pool as a whole, and no single Machine.
	unmet.SpecialCase = UnhealthyControlPlane
	unmet.explainsPoolStatus = false // The pool's other abnormal conditions are still to be reported.
	unmet.Since = tree.Latest(unmet.Since, tree.LastActivity(in.Tree.Machines...))
	return UnmetList{unmet.overdueAfter(in.Clock, membersLimit(in, earlier))}
}

func isPreflight(c tree.Condition) bool { return c.Role() == conditions.ControlPlanePreflight }

// membersLimit returns how long a control plane may report that its members are not healthy.
func membersLimit(in *Input, earlier UnmetList) time.Duration {
	mayBeCreatingUnseenMachine := len(in.Tree.Machines) == 0 && hasPendingWork(in, earlier)
	if mayBeCreatingUnseenMachine {
		return summaryLimit(in, earlier) // long enough for the whole creation of a Machine
	}
	return limits.ControlPlaneHealth.Duration()
}

// waitForStableControlPlane evaluates the preflight check with which workers let their control plane go
// first. That is a wait by design while the control plane makes progress.
func waitForStableControlPlane(in *Input, unmet Unmet) Unmet {
	// The step stays that of the workers, but the state of the control plane decides its time, cause and advice.
	wait := controlPlaneStep(in, unmet.Since)
	unmet.Since = wait.Since
	unmet.Causes = wait.Causes
	unmet.Remedy = wait.Remedy
	unmet.SpecialCase = PreflightCheck
	unmet.blockedBy = ByPreflight

	if !wait.IsOverdue() {
		unmet.State = BlockingWithinLimit
		unmet.PoolEffect = LetsOthersGoFirst // The pool is shown as Suspended.
		return unmet
	}

	unmet.State = Overdue
	if in.Tree.ControlPlane == nil {
		unmet.SpecialCase = ControlPlaneNotInInput
	} else if in.AssessOther(in.Tree.ControlPlane.Object).State == OtherHealthy {
		unmet.SpecialCase = ControlPlaneLooksStable
	}
	return unmet
}
