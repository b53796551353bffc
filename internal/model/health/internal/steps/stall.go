package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// NodesMissing is the reason for instances that have lacked a ready Node for an unknown time.
const NodesMissing = "NodesMissing"

// explainsStandstill reports whether an overdue step already explains why the pool makes no progress.
func explainsStandstill(u Unmet) bool {
	if u.Kind == Unhealthy || u.Effect == BlocksNothing {
		return false
	}
	return u.IsOverdue()
}

// stalledWork returns a step for a pool that has work to do and shows no progress, although none of the
// steps found so far (earlier) is past its time limit. It is the fallback for stalls that no controller
// reports.
func stalledWork(p *Pool, earlier List) List {
	if !expectsProgress(p, earlier) {
		return nil
	}

	since := lastProgress(p)
	if edit, unseen := p.UnseenEdit(); unseen {
		return List{evaluateUnseenEdit(p, edit, since)}
	}
	if earlier.explainsPoolStatus() {
		return nil // an earlier step has its own limit
	}
	if !p.Tree.NeverAvailable() {
		since = tree.Latest(since, firstAbnormal(p)) // the work is no older than the first abnormal condition
	}

	u := Unmet{Step: CountMachines, Object: p.Tree.Pool, Since: since, Kind: Stalled}
	limit, startKnown := stallLimit(p, earlier)
	if !startKnown || since.IsZero() {
		return List{workWithUnknownStart(p, u)}
	}

	if p.Clock.IsOverdue(since, limit) {
		u = explainStall(p, u)
	}
	return List{u}
}

// workWithUnknownStart evaluates work whose start the input does not show, and which so is never
// overdue. After a long time without activity its state is StartUnknown, so that the pool does not
// count as progressing either.
func workWithUnknownStart(p *Pool, u Unmet) Unmet {
	if !p.isOverdue(u.Since, limits.NoProgress) {
		return u
	}
	u.State = StartUnknown

	c := p.Tree.Counts
	lacksNodes := p.Tree.Manager == tree.Provider && tree.KnownGreater(c.Total, c.Available)
	if !lacksNodes || u.Since.IsZero() {
		return u
	}

	if p.isOverdue(u.Since, limits.UndatedEdit) {
		message := "no Node is ready for " + plural.Count(*c.Total-*c.Available, "instance") + ", and the input does not show since when"
		u.Step = JoinNode
		u.Condition = tree.Condition{Reason: NodesMissing, Message: message, Value: p.Tree.Pool.Get("status")}
	}
	return u
}

// expectsProgress reports whether the pool should be changing, with no hold or overdue step to explain a wait.
func expectsProgress(p *Pool, earlier List) bool {
	switch {
	case waitsByDesign(p, earlier), earlier.AnyReported(explainsStandstill), !p.Tree.HasStatus():
		return false
	case hasPendingWork(p, earlier):
		return true
	}
	// A pool that lacks machines must not stay Progressing for ever.
	return p.Tree.Availability == tree.Unavailable && !earlier.AnyReported(Unmet.Degrades)
}

// lastProgress is the latest recorded time at which anything happened to the pool.
func lastProgress(p *Pool) time.Time {
	providerUpdate, _ := updatingState(p.Tree.Infrastructure)
	last := tree.Latest(tree.LastActivity(p.Tree.PoolLevelObjects...), tree.LastActivity(p.Tree.Machines...), p.WorkRequestedAt, p.Tree.ClusterReadyAt(), providerUpdate.Since)
	for _, set := range p.Tree.Sets {
		last = tree.Latest(last, tree.LastActivity(set.Object))
	}
	return last
}

// firstAbnormal returns the time of the oldest abnormal condition of the pool-level objects.
func firstAbnormal(p *Pool) time.Time {
	var first time.Time
	for _, o := range p.Tree.PoolLevelObjects {
		for _, c := range o.AbnormalConditions() {
			first = tree.Earliest(first, c.Changed)
		}
	}
	return first
}

// explainStall marks the step overdue, and finds the best explanation for the lack of progress.
func explainStall(p *Pool, u Unmet) Unmet {
	u.State = Overdue
	u.Condition = tree.Condition{Reason: NoProgress, Value: p.Tree.Pool.Get("status")}

	// The caller knows of something that a controller should have done by now.
	if expected := p.AwaitedControllerAction; expected != nil {
		u.Step = expected.Step
		u.Situation = ControllerReportsNothing
		u.Remedy = expected.Remedy
		u.Condition.Message = "for " + p.ChainReader().Age(u.Since) + ", " + expected.Condition.Message
		return u
	}

	u.Condition.Message = "no progress has been visible for " + p.ChainReader().AgeAndTime(u.Since)
	u.Causes = poolCauses(p, u)
	if len(u.Causes) == 0 {
		u.Causes = kubeletVersionMismatch(p)
	}
	if p.Tree.Strategy == tree.InPlace && p.Tree.Work == tree.Rollout {
		return explainInPlaceStall(p, u)
	}
	return u
}

// evaluateUnseenEdit evaluates an edit that a controller has not observed. If the edit's time is
// unknown, it is overdue only if the controller is down.
func evaluateUnseenEdit(p *Pool, edit chain.Link, lastActivity time.Time) Unmet {
	u := Unmet{Step: ObserveEdit, Object: p.Tree.ObjectFor(edit.Object), Since: tree.Latest(lastActivity, edit.Since), Kind: Stalled}
	u.Condition = tree.Condition{Reason: edit.Reason, Message: edit.Message, Value: edit.Object.Get("status")}

	if !edit.Since.IsZero() {
		return u.withLimit(p.Clock, limits.UnseenEdit.Duration())
	}

	if controller, down := p.UnavailableController(edit.Object); down {
		u.Since = controller.Since
		u.State = Overdue
	} else if !lastActivity.IsZero() && p.isOverdue(lastActivity, limits.UndatedEdit) {
		u.State = StartUnknown
	}
	return u
}

// WorkStartIsKnown reports whether the input shows when the pool's work began, so that it can stall.
func WorkStartIsKnown(p *Pool, r Result) bool {
	_, startKnown := stallLimit(p, r.ReportedSteps)
	return startKnown
}

// stallLimit returns how long the pool may show no progress, and whether the work's start is known. Old
// timestamps alone prove no stall, because the pool may have been idle until an edit a moment ago.
func stallLimit(p *Pool, earlier List) (limit time.Duration, startKnown bool) {
	failing, working := hasDatedFailureOrWork(p)
	providerState, updating := updatingState(p.Tree.Infrastructure)
	workStartKnown := working || !p.Tree.Pool.EditedAt().IsZero()

	switch {
	case p.AwaitedControllerAction != nil && p.AwaitedControllerAction.Limit > 0:
		return p.AwaitedControllerAction.Limit, true
	case failing:
		// The failing condition has a time, and makes a stall likelier.
		return max(limits.NoProgressWhileFailing.Duration(), summaryLimit(p, earlier)), true
	case p.Tree.Work != tree.Rollout && countersDisagree(p) != nil:
		// All Machines are ready, so only the counters have to catch up.
		return limits.Summary.Duration() + p.Tree.MinReady(), true
	case p.AwaitedControllerAction != nil:
		return limits.NoProgress.Duration(), workStartKnown || !p.WorkRequestedAt.IsZero()
	case p.Tree.Work == tree.Rollout && !progressIsVisible(p):
		// The rollout may be advancing unseen, so allow time for all of it.
		return limits.InvisibleProgress.Duration(), workStartKnown
	case working, updating:
		return runningWorkLimit(p), working || !providerState.Since.IsZero()
	case !p.Tree.SpecWrittenAt().IsZero(), p.Tree.NeverAvailable(), rolloutHasStarted(p):
		// The edit, the pool's creation or a new MachineSet shows when the work began.
		return limits.NoProgress.Duration(), true
	}

	// A controller that has seen a request for machines makes them at once.
	createsMachines := p.Tree.Work != tree.Rollout && p.Tree.Manager != tree.Provider
	return limits.InvisibleProgress.Duration(), createsMachines && p.Tree.Pool.ObservedGeneration() > 0
}

// hasDatedFailureOrWork reports whether any condition with a time shows a failure, or running work.
func hasDatedFailureOrWork(p *Pool) (failing, working bool) {
	for _, o := range slices.Concat(p.Tree.PoolLevelObjects, p.Tree.Machines) {
		for _, c := range o.AbnormalConditions() {
			switch role := c.Role(); {
			case !c.HasTime(), c.Type == "UpToDate", p.Tree.IsEvaluatedByCaller(o, c):
				// These do not show when work began.
			case c.Activity(), c.Severity() == "Info" && p.Tree.Manager != tree.MachineSets:
				working = true
			case role == conditions.Validity, role == conditions.ClusterValidity:
				// evaluateInvalidSetting applies the limit for these.
			case role == conditions.ProviderDefined && p.Tree.MachineJoinedSince(c.Changed):
				// It keeps no machine from joining.
			default:
				failing = true
			}
		}
	}
	return failing, working
}

// runningWorkLimit returns how long running work may show no progress.
func runningWorkLimit(p *Pool) time.Duration {
	// GKE's control plane is updating for as long as any of its pools is.
	readyAndIdle := p.Tree.Work == tree.NoWork && p.Tree.ReadinessCondition().True()
	if p.Tree.IsHostedControlPlane() && readyAndIdle {
		return limits.InvisibleProgress.Duration()
	}

	defaultLimit := limits.NoProgress.Duration()
	if p.Tree.Manager != tree.Provider || p.Tree.HasAllMachines {
		return defaultLimit // Machines would show progress
	}

	// Only a provider that has all its instances, and no failure, may be updating one after the other.
	c := p.Tree.Counts
	if c.Desired == nil || tree.KnownGreater(c.Desired, c.Total) {
		return defaultLimit
	}
	if _, fails := chain.FailureOf(p.Tree.Infrastructure); fails {
		return defaultLimit
	}

	perInstance := limits.InstanceUpdate.Duration()
	instances := min(*c.Desired, int(limits.InvisibleProgress.Duration()/perInstance))
	return max(defaultLimit, time.Duration(instances)*perInstance)
}

// progressIsVisible reports whether the input would show a machine that comes, goes or reboots.
func progressIsVisible(p *Pool) bool {
	for _, o := range p.Tree.PoolLevelObjects {
		for _, c := range o.Conditions() {
			if c.Role() == conditions.MachineSummary && c.HasTime() {
				return true
			}
		}
	}
	return p.Tree.HasAllMachines
}

// rolloutHasStarted reports whether the rollout has created its MachineSet, or a machine.
func rolloutHasStarted(p *Pool) bool {
	if p.Tree.Work != tree.Rollout || !p.Tree.HasAllMachines {
		return false
	}
	if len(p.Tree.Sets) > 0 {
		return len(p.Tree.Sets) > 1 && p.Tree.NewestSet().UpToDate
	}

	upToDate := len(lists.Filter(p.Tree.Machines, func(m *tree.Object) bool { return m.UpToDate }))
	if upToDate == 0 {
		return false
	}
	return upToDate < len(p.Tree.Machines) || p.Tree.Manager == tree.Provider
}

// blameOutdatedMachines makes outdated machines that are down the cause of a stuck rollout. They
// normally block nothing, as they are replaced anyway, so this applies only if the pool's summary
// conditions are the only other explanation.
func blameOutdatedMachines(p *Pool, found List) List {
	if !found.AnyReported(isOutdatedAndDown) {
		return found
	}
	stuck := stuckSteps(p, found)
	if len(stuck) == 0 || stuck.AnyReported(func(u Unmet) bool { return !isSummary(p, u) }) {
		return found
	}

	blamed := slices.Clone(found)
	for i, u := range blamed {
		switch {
		case isOutdatedAndDown(u):
			blamed[i].Effect = BlocksWork
		case isSummary(p, u):
			blamed[i].Step = CountMachines // a late step, so that the machine's step comes first
		}
	}
	return blamed
}

func isOutdatedAndDown(u Unmet) bool {
	if !u.Object.IsMachine() || u.Effect != BlocksNothing {
		return false
	}
	return u.IsOverdue() && u.Step <= JoinNode
}

// isSummary reports whether a step comes only from the pool's counters or a summary condition such as Ready.
func isSummary(p *Pool, u Unmet) bool {
	if !p.Tree.IsPoolLevel(u.Object) {
		return false
	}
	if u.Step == CountMachines {
		return true
	}
	role := u.Condition.Role()
	return role == conditions.Summary || role == conditions.MachineSummary
}
