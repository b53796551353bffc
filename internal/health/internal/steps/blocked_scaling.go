package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// blockedScaling observes a pool or MachineSet whose controller says that it cannot add
// or remove a machine, as in:
//
//	type: ScalingUp
//	status: "True"
//	message: ... is blocked because: ... ("KubeadmVersionSkew" preflight check failed)
//
// Unless it only waits for its members, the pool is listed as blocked at once. It becomes unhealthy when the
// time limit has passed. The result is empty if a problem that was found earlier covers the condition.
func blockedScaling(in *Input, o *tree.Object, c tree.Condition, earlier UnmetList) []observation {
	if c.AwaitsMembers() {
		return waitForMembers(in, o, c, earlier)
	}
	isSameObjectsCreationStep := func(other Unmet) bool { return other.Object == o && IsAtOrBefore(other.Step, CreateMachine) }
	if earlier.AnyOverdueOrBlocking(isSameObjectsCreationStep) {
		return nil // already reported by the condition of the other API version
	}
	if c.AwaitsControlPlane() || mayAwaitControlPlane(in, c) {
		return []observation{waitForStableControlPlane(in, o, c)}
	}

	unmet := blockerAt(CreateMachine, o, c)
	switch {
	case conditions.ReportsVersionSkew(c): // a preflight check with advice of its own
		unmet.SpecialCase = VersionSkew
	case c.PreflightFailed():
		unmet.SpecialCase = PreflightCheck
	case c.LacksBootstrapTemplate(): // The usual advice fits, but the output must not blame the infrastructure.
		unmet.blockedBy = ByBootstrap
	}
	return []observation{{unmet: unmet, limit: after(limits.Blocked.Duration()), listedAtOnce: true}}
}

// mayAwaitControlPlane reports whether workers get no new Machine while their control plane is changing, and say
// why in words that we do not know. Cluster API holds them back then, so that is no sign of a failure.
func mayAwaitControlPlane(in *Input, c tree.Condition) bool {
	if !c.ScaleUpIsUnexplained() || in.Tree.Pool.Kind != "MachineDeployment" || in.Tree.ControlPlane == nil {
		return false
	}
	return in.AssessOther(in.Tree.ControlPlane.Object).State == OtherProgressing
}

// missingTemplate observes a rollout that cannot begin, because the pool names a template that does not exist.
// The pool has all its machines, so it reports that in a condition which otherwise looks normal:
//
//	type: ScalingUp
//	status: "False"
//	message: Scaling up would be blocked because AWSMachineTemplate does not exist
func missingTemplate(in *Input) []observation {
	pool := in.Tree.Pool
	c := pool.Condition("ScalingUp")
	predatesEdit := c.ObservedGeneration > 0 && c.ObservedGeneration < pool.Generation()
	if !conditions.WouldLackTemplate(c) || predatesEdit || !in.Tree.IsRollingOut() || in.Tree.Paused {
		return nil
	}

	// The condition keeps its status, so its own time may be months before the edit.
	c.Changed = timestamps.Latest(c.Changed, in.Tree.SpecWrittenAt(), pool.Condition("RollingOut").Changed, in.WorkRequestedAt)
	unmet := blockerAt(CreateMachine, pool, c)
	if c.LacksBootstrapTemplate() {
		unmet.blockedBy = ByBootstrap
	}
	return []observation{{unmet: unmet, limit: after(limits.Blocked.Duration()), listedAtOnce: true}}
}

// waitForMembers observes a control plane that waits for its members before it scales. That condition
// is normal during a rollout, so it is reported only if no earlier step and no failed preflight check
// explains the wait.
func waitForMembers(in *Input, o *tree.Object, c tree.Condition, earlier UnmetList) []observation {
	if earlier.anyExplainsPoolStatus() || slices.ContainsFunc(o.AbnormalConditions(), isPreflight) {
		return nil
	}

	unmet := Unmet{
		Step:        PoolConditions, // The wait concerns the pool as a whole, and no single Machine.
		Object:      o,
		Condition:   c,
		Since:       timestamps.Latest(c.Changed, tree.LastActivity(in.Tree.Machines...)),
		ReportAs:    Blocking,
		SpecialCase: UnhealthyControlPlane,
	}
	return []observation{{unmet: unmet, limit: after(membersLimit(in, earlier))}}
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
func waitForStableControlPlane(in *Input, o *tree.Object, c tree.Condition) observation {
	// The step is that of the workers, but the control plane decides its time, cause and advice.
	controlPlane := applyLimit(in, controlPlaneStep(in, c.Changed))
	workers := blockerAt(CreateMachine, o, c)
	workers.Since, workers.Causes, workers.Remedy = controlPlane.Since, controlPlane.Causes, controlPlane.Remedy

	if controlPlane.IsOverdue() {
		workers.SpecialCase = overduePreflightCase(in)
		return observation{unmet: workers, limit: alreadyOverdue}
	}
	workers.SpecialCase = PreflightCheck
	workers.PoolEffect = LetsOthersGoFirst // The pool is shown as Suspended.
	return observation{unmet: workers, limit: noLimit, listedAtOnce: true}
}

// overduePreflightCase selects the advice for workers that have waited too long for their control plane.
func overduePreflightCase(in *Input) SpecialCase {
	switch {
	case in.Tree.ControlPlane == nil:
		return ControlPlaneNotInInput
	case in.AssessOther(in.Tree.ControlPlane.Object).State == OtherHealthy:
		return ControlPlaneLooksStable
	}
	return PreflightCheck
}
