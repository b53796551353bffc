package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// NodesMissing is the reason for instances that have lacked a ready Node for an unknown time.
const NodesMissing = "NodesMissing"

// stalledWork returns a step for a pool that should be changing, if no earlier step explains why it does
// not. It is the fallback for stalls that no controller reports:
//
//	09:00  A MachineDeployment's condition RollingOut becomes True.
//	       No Machine is created or deleted after that, and no condition fails.
//	11:00  The step is overdue: "no progress has been visible for ...".
func stalledWork(in *Input, earlier UnmetList) []observation {
	if !expectsProgress(in, earlier) {
		return nil
	}

	since := lastProgress(in)
	if edit, unseen := in.UnobservedEdit(); unseen {
		return []observation{unobservedEditStep(in, edit, since)}
	}
	if earlier.anyExplainsPoolStatus() {
		return nil // an earlier step has its own limit
	}
	if in.Tree.RolloutIsInDoubt {
		return nil // there may be no work that could stall
	}
	if !in.Tree.NeverAvailable() { // It was once available.
		since = timestamps.Latest(since, firstAbnormal(in)) // the work is no older than the first abnormal condition
	}

	unmet := Unmet{Step: ReachDesiredReplicas, Object: in.Tree.Pool, Since: since, ReportAs: Stalled}
	limit := stallLimitOf(in, earlier)
	if !limit.startIsKnown || since.IsZero() {
		return []observation{workWithUnknownStart(in, unmet)}
	}

	return []observation{{unmet: unmet, limit: after(limit.duration), explain: explainStall}}
}

// explainsStandstill reports whether an overdue step already explains why the pool makes no progress.
func explainsStandstill(unmet Unmet) bool {
	isMerelyAbnormalCondition := unmet.ReportAs == Unhealthy
	if isMerelyAbnormalCondition || unmet.PoolEffect == BlocksNothing {
		return false
	}
	return unmet.IsOverdue()
}

// workWithUnknownStart handles a pool whose edit has no time, as in a dump without managedFields. The edit
// may be a moment old, so the step is never overdue. After two hours without activity (NoProgress), the state
// becomes StartUnknown, so that the report says that it cannot tell. After a day (UndatedEdit), the step also
// counts the instances of a MachinePool that lack a Node.
func workWithUnknownStart(in *Input, unmet Unmet) observation {
	if !in.isOverdue(unmet.Since, limits.NoProgress) {
		return observation{unmet: unmet, limit: noLimit}
	}

	// A MachinePool's conditions can all be True although instances have no Node, so its counts must tell.
	c := in.Tree.Counts
	lacksNodes := in.Tree.IsMachinePool() && tree.KnownGreater(c.Total, c.Available)
	if !lacksNodes || unmet.Since.IsZero() {
		return observation{unmet: unmet, limit: unknownStart}
	}

	if in.isOverdue(unmet.Since, limits.UndatedEdit) {
		message := "no Node is ready for " + plural.Count(*c.Total-*c.Available, "instance") + ", and the input does not show since when"
		unmet.Step = JoinNode
		unmet.Condition = tree.Condition{Reason: NodesMissing, Message: message, Value: in.Tree.Pool.Get("status")}
	}
	return observation{unmet: unmet, limit: unknownStart}
}

// expectsProgress reports whether the pool should be changing, and neither a wait by design nor an
// overdue step explains why it does not.
func expectsProgress(in *Input, earlier UnmetList) bool {
	switch {
	case waitsByDesign(in, earlier), earlier.AnyOverdueOrBlocking(explainsStandstill), !in.Tree.HasStatus():
		return false
	case hasPendingWork(in, earlier):
		return true
	}
	// A pool that lacks machines must not stay Progressing for ever.
	return in.Tree.Availability == tree.Unavailable && !earlier.AnyOverdueOrBlocking(Unmet.MakesPoolDegraded)
}

// lastProgress is the latest recorded time at which anything happened to the pool.
func lastProgress(in *Input) time.Time {
	providerUpdate, _ := updatingState(in.Tree.Infrastructure)
	last := timestamps.Latest(tree.LastActivity(in.Tree.PoolLevelObjects...), tree.LastActivity(in.Tree.Machines...))
	last = timestamps.Latest(last, in.WorkRequestedAt, in.Tree.ClusterReadyAt(), providerUpdate.Since)
	for _, set := range in.Tree.Sets {
		last = timestamps.Latest(last, tree.LastActivity(set.Object))
	}
	return last
}

// firstAbnormal returns the time of the oldest abnormal condition of the pool-level objects.
func firstAbnormal(in *Input) time.Time {
	var first time.Time
	for _, o := range in.Tree.PoolLevelObjects {
		for _, c := range o.AbnormalConditions() {
			if !mayBeNormalInLaterRelease(o, c) {
				first = timestamps.Earliest(first, c.Changed)
			}
		}
	}
	return first
}

// explainStall gives an overdue stall its message, and the best cause that the input has.
func explainStall(in *Input, unmet Unmet) Unmet {
	unmet.Condition = tree.Condition{Reason: NoProgress, Value: in.Tree.Pool.Get("status")}

	// If it is known what a controller should have done by now, name that.
	if expected := in.AwaitedControllerAction; expected != nil {
		unmet.Step = expected.Step
		unmet.SpecialCase = ControllerReportsNothing
		unmet.Remedy = expected.Remedy
		unmet.Condition.Message = "for " + in.ChainReader().Age(unmet.Since) + ", " + expected.Condition.Message
		return unmet
	}

	unmet.Condition.Message = "no progress has been visible for " + in.ChainReader().AgeAndTime(unmet.Since)
	unmet.Causes = poolCauses(in, unmet)
	if mismatch := kubeletVersionMismatch(in); len(unmet.Causes) == 0 && len(mismatch) > 0 {
		unmet.Causes, unmet.SpecialCase = mismatch, WrongKubelet
	}
	if in.Tree.Strategy == tree.InPlace && in.Tree.IsRollingOut() {
		return explainInPlaceStall(in, unmet)
	}
	return unmet
}
