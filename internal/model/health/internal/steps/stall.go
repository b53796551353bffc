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

// NodesMissing is the reason of instances that lack a ready Node for an unknown time.
const NodesMissing = "NodesMissing"

// explainsStandstill reports whether a step has its own finding, which says why the pool stands.
func explainsStandstill(u Unmet) bool {
	if u.Kind == Unhealthy || u.Effect == BesideWork {
		return false
	}
	return u.IsLate()
}

// stall finds work that shows no progress, although no step is late.
func stall(p *Pool, earlier List) List {
	if !expectsProgress(p, earlier) {
		return nil
	}

	since := lastProgress(p)
	if edit, unseen := p.UnseenEdit(); unseen {
		return List{unseenEdit(p, edit, since)}
	}
	if earlier.explainSummaries() {
		return nil // that step has its own clock
	}
	if !p.NeverAvailable() {
		since = tree.Latest(since, firstAbnormal(p)) // a new fault does not make old work
	}

	u := Unmet{Step: CountMachines, Object: p.Pool, Since: since, Kind: Stalled}
	limit, dated := stallLimit(p, earlier)
	if !dated || since.IsZero() {
		return List{undatedWork(p, u)}
	}

	if p.Clock.Late(since, limit) {
		u = explainStall(p, u)
	}
	return List{u}
}

// undatedWork judges work whose start the input does not show. It is never late, but a MachinePool
// whose instances may have lacked their Nodes for a day is not known to be progressing either.
func undatedWork(p *Pool, u Unmet) Unmet {
	if !p.late(u.Since, limits.NoProgress) {
		return u
	}
	u.State = Undated

	c := p.Counts
	lacksNodes := p.Manager == tree.Provider && tree.Exceeds(c.Total, c.Available)
	if !lacksNodes || u.Since.IsZero() {
		return u
	}

	if p.late(u.Since, limits.UndatedEdit) {
		message := "no Node is ready for " + plural.Count(*c.Total-*c.Available, "instance") + ", and the input does not show since when"
		u.Step = JoinNode
		u.Condition = tree.Condition{Reason: NodesMissing, Message: message, Value: p.Pool.Get("status")}
	}
	return u
}

func expectsProgress(p *Pool, earlier List) bool {
	switch {
	case isHeld(p, earlier), earlier.Reports(explainsStandstill), !p.HasStatus():
		return false
	case pending(p, earlier):
		return true
	}
	// A pool that lacks machines must not stay Progressing for ever.
	return p.Availability == tree.Unavailable && !earlier.Reports(Unmet.Degrades)
}

// lastProgress is the latest recorded time at which anything happened to the pool.
func lastProgress(p *Pool) time.Time {
	state, _ := updatingState(p.Infrastructure)
	last := tree.Latest(tree.LastActivity(p.Owners...), tree.LastActivity(p.Machines...), p.Requested, p.ClusterReady(), state.Since)
	for _, set := range p.Sets {
		last = tree.Latest(last, tree.LastActivity(set.Object))
	}
	return last
}

// firstAbnormal is the time of the oldest abnormal condition of the pool's owners.
func firstAbnormal(p *Pool) time.Time {
	var first time.Time
	for _, o := range p.Owners {
		for _, c := range o.Abnormal() {
			first = tree.Earliest(first, c.Changed)
		}
	}
	return first
}

func explainStall(p *Pool, u Unmet) Unmet {
	u.State = Late
	u.Condition = tree.Condition{Reason: NoProgress, Value: p.Pool.Get("status")}

	if owed := p.Owed; owed != nil {
		u.Step = owed.Step
		u.Situation = ControllerSilent
		u.Remedy = owed.Remedy
		u.Condition.Message = "for " + p.Chains().Age(u.Since) + ", " + owed.Condition.Message
		return u
	}

	u.Condition.Message = "no progress is visible for " + p.Chains().AgeAndTime(u.Since)
	u.Causes = poolCauses(p, u)
	if len(u.Causes) == 0 {
		u.Causes = wrongKubelet(p)
	}
	if p.Strategy == tree.InPlace && p.Work == tree.Rollout {
		return explainInPlaceStall(p, u)
	}
	return u
}

// unseenEdit judges an edit that a controller has not observed. Without its time, it may have been
// made a moment ago or at the pool's last activity, so only a controller that is down makes it late.
func unseenEdit(p *Pool, edit chain.Link, lastActivity time.Time) Unmet {
	u := Unmet{Step: ObserveEdit, Object: p.Of(edit.Object), Since: tree.Latest(lastActivity, edit.Since), Kind: Stalled}
	u.Condition = tree.Condition{Reason: edit.Reason, Message: edit.Message, Value: edit.Object.Get("status")}

	if !edit.Since.IsZero() {
		u.State = lateOr(p.late(u.Since, limits.UnseenEdit), InTime)
		return u
	}

	if controller, down := p.DownController(edit.Object); down {
		u.Since = controller.Since
		u.State = Late
	} else if !lastActivity.IsZero() && p.late(lastActivity, limits.UndatedEdit) {
		u.State = Undated
	}
	return u
}

// WorkIsDated reports whether the input shows when the pool's work began, so that it can stall.
func WorkIsDated(p *Pool, r Result) bool {
	_, dated := stallLimit(p, r.Reported)
	return dated
}

// stallLimit is how long the pool may show no progress. Old timestamps alone prove no stall,
// because the pool may have been at rest until an edit a moment ago: the work needs a date.
func stallLimit(p *Pool, earlier List) (limit time.Duration, dated bool) {
	failing, working := datedConditions(p)
	state, updating := updatingState(p.Infrastructure)
	datedWork := working || !p.Pool.Edited().IsZero()

	switch {
	case p.Owed != nil && p.Owed.Limit > 0:
		return p.Owed.Limit, true
	case failing:
		return max(limits.NoProgressWhileFailing.Duration(), summaryLimit(p, earlier)), true
	case p.Work != tree.Rollout && countersDisagree(p) != nil:
		return limits.Summary.Duration() + p.MinReady(), true
	case p.Owed != nil:
		return limits.NoProgress.Duration(), datedWork || !p.Requested.IsZero()
	case p.Work == tree.Rollout && !progressShows(p):
		return limits.InvisibleProgress.Duration(), datedWork
	case working, updating:
		return runningWorkLimit(p), working || !state.Since.IsZero()
	case !p.SpecWritten().IsZero(), p.NeverAvailable(), rolloutLeftTrace(p):
		return limits.NoProgress.Duration(), true
	}

	// A controller that has seen a request for machines makes them at once.
	createsMachines := p.Work != tree.Rollout && p.Manager != tree.Provider
	return limits.InvisibleProgress.Duration(), createsMachines && p.Pool.ObservedGeneration() > 0
}

// datedConditions reports whether a condition with a time says that something fails, or that work runs.
func datedConditions(p *Pool) (failing, working bool) {
	for _, o := range slices.Concat(p.Owners, p.Machines) {
		for _, c := range o.Abnormal() {
			switch role := c.Role(); {
			case !c.HasTime(), c.Type == "UpToDate", p.Ignores(o, c):
				// These date nothing.
			case c.Activity(), c.Severity() == "Info" && p.Manager != tree.MachineSets:
				working = true
			case role == conditions.Validity, role == conditions.ClusterValidity:
				// invalidSetting has the clock for these.
			case role == conditions.Unlisted && p.JoinedSince(c.Changed):
				// It keeps no machine from joining.
			default:
				failing = true
			}
		}
	}
	return failing, working
}

// runningWorkLimit is how long running work may leave no trace.
func runningWorkLimit(p *Pool) time.Duration {
	// GKE's control plane is updating for as long as any of its pools is.
	serves := p.Work == tree.NoWork && p.Readiness().True()
	if p.IsHostedControlPlane() && serves {
		return limits.InvisibleProgress.Duration()
	}

	least := limits.NoProgress.Duration()
	if p.Manager != tree.Provider || p.AllMachines {
		return least // Machines would show progress
	}

	// Only a provider that has all its instances, and no failure, may be updating one after the other.
	c := p.Counts
	if c.Desired == nil || tree.Exceeds(c.Desired, c.Total) {
		return least
	}
	if _, fails := chain.FailureOf(p.Infrastructure); fails {
		return least
	}

	each := limits.InstanceUpdate.Duration()
	instances := min(*c.Desired, int(limits.InvisibleProgress.Duration()/each))
	return max(least, time.Duration(instances)*each)
}

// progressShows reports whether the input would show a machine that comes, goes or reboots.
func progressShows(p *Pool) bool {
	for _, o := range p.Owners {
		for _, c := range o.Conditions() {
			if c.Role() == conditions.MachineSummary && c.HasTime() {
				return true
			}
		}
	}
	return p.AllMachines
}

// rolloutLeftTrace reports whether the running rollout has made its MachineSet, or a machine.
func rolloutLeftTrace(p *Pool) bool {
	if p.Work != tree.Rollout || !p.AllMachines {
		return false
	}
	if len(p.Sets) > 0 {
		return len(p.Sets) > 1 && p.NewestSet().Current
	}

	current := len(lists.Filter(p.Machines, func(m *tree.Object) bool { return m.Current }))
	if current == 0 {
		return false
	}
	return current < len(p.Machines) || p.Manager == tree.Provider
}

// blameOutdatedMachines lets outdated machines that are down count after all, once the rollout
// that should replace them stands and only the pool's summaries say why.
func blameOutdatedMachines(p *Pool, found List) List {
	if !found.Reports(isOutdatedAndDown) {
		return found
	}
	stoppers := stopping(p, found)
	if len(stoppers) == 0 || stoppers.Reports(func(u Unmet) bool { return !isSummary(p, u) }) {
		return found
	}

	blamed := slices.Clone(found)
	for i, u := range blamed {
		switch {
		case isOutdatedAndDown(u):
			blamed[i].Effect = HoldsWork
		case isSummary(p, u):
			blamed[i].Step = CountMachines // whichever step it mirrors
		}
	}
	return blamed
}

func isOutdatedAndDown(u Unmet) bool {
	if !u.Object.IsMachine() || u.Effect != BesideWork {
		return false
	}
	return u.IsLate() && u.Step <= JoinNode
}

func isSummary(p *Pool, u Unmet) bool {
	if !p.IsOwner(u.Object) {
		return false
	}
	if u.Step == CountMachines {
		return true
	}
	role := u.Condition.Role()
	return role == conditions.Summary || role == conditions.MachineSummary
}
