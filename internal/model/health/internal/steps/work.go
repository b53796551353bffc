package steps

import (
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// EditNotObserved is the reason of the link that UnseenEdit returns.
const EditNotObserved = "EditNotObserved"

// reconcileDelay is how soon after an edit a controller has looked at it.
const reconcileDelay = 2 * time.Minute

// isUnsettled reports whether machines are outdated, too few, too many or unavailable. The pool's
// counters can lag, so it also looks for a blocked new machine among found, the unmet steps found so
// far.
func isUnsettled(p *Pool, found List) bool {
	if p.Tree.Work != tree.NoWork || p.Tree.HasDeletingMachines() {
		return true
	}
	return found.AnyReported(blocksChange)
}

// blocksChange reports whether a step blocks an update or a new machine.
func blocksChange(u Unmet) bool {
	if u.Kind != Blocking {
		return false
	}
	if u.Effect == ImpliesWork || u.IsTerminalFailure {
		return true
	}
	return u.Object.IsMachine() && !u.Object.HasNode()
}

// hasPendingWork reports whether machines have to be created, replaced or removed. Unlike isUnsettled,
// it is false if a machine that has joined is merely down.
func hasPendingWork(p *Pool, found List) bool {
	_, unseen := p.UnseenEdit()
	c := p.Tree.Counts

	switch {
	case p.Tree.Deleting(), unseen, p.Tree.Work == tree.Rollout:
		return true
	case tree.KnownUnequal(c.Desired, c.Total):
		return true // too few or too many machines
	case p.Tree.HasDeletingMachines(), len(p.RunningWork()) > 0:
		return true
	case found.AnyReported(func(u Unmet) bool { return u.IsOverdue() && u.Effect == ImpliesWork }):
		return true
	}
	return awaitsFirstNode(p)
}

// awaitsFirstNode reports whether a machine that the pool lacks has never had a healthy node.
func awaitsFirstNode(p *Pool) bool {
	switch {
	case p.Tree.Availability == tree.Available:
		return false
	case slices.ContainsFunc(p.Tree.Machines, (*tree.Object).NeverHealthy):
		return true
	case p.Tree.Availability == tree.NotReported:
		return p.Tree.IsHostedControlPlane() && p.Tree.NeverAvailable()
	case p.Tree.HasAllMachines:
		return false
	}

	// Without the Machines, use the pool's summary conditions.
	lostNode := false
	for _, o := range p.Tree.PoolLevelObjects {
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
	mayNotExist := p.Tree.Counts.Total == nil && p.Tree.Manager != tree.NoMachines
	return mayNotExist || p.Tree.NeverAvailable()
}

// UnseenEdit finds an edit that a controller has not observed.
func (p *Pool) UnseenEdit() (chain.Link, bool) {
	edited := []*tree.Object{p.Tree.Pool, p.Tree.ClusterAPIPool}
	if p.Tree.IsNodePool() {
		edited = append(edited, p.Tree.ParentCluster)
	}

	for _, o := range tree.DistinctNonNil(edited...) {
		observed := o.ObservedGeneration()
		if observed > 0 && observed < o.Generation() {
			return chain.Link{
				Object:  o.Object,
				Reason:  EditNotObserved,
				Message: fmt.Sprintf("its controller has not seen the latest edit: the spec is at generation %d, the status at %d", o.Generation(), observed),
				Since:   tree.Latest(o.LatestEditAt(), o.ProgressSeenAt),
			}, true
		}
	}

	// An edit outside the pool (InputEditedAt) changes no generation, and a reconcile may leave no
	// trace. So assume that the controller has seen such an edit after reconcileDelay.
	if p.Clock.Timer.Reached(p.InputEditedAt.Add(reconcileDelay)) {
		return chain.Link{}, false
	}
	return chain.Link{
		Object:  p.Tree.Pool.Object,
		Reason:  EditNotObserved,
		Message: "its configuration was edited after the last recorded reconcile",
		Since:   p.InputEditedAt,
	}, true
}

// RunningWork lists the conditions with which the pool says that work is running.
func (p *Pool) RunningWork() []chain.Link {
	var running []chain.Link
	for _, o := range tree.DistinctNonNil(p.Tree.Pool, p.Tree.ClusterAPIPool, p.Tree.Infrastructure) {
		for _, c := range o.AbnormalConditions() {
			// Resized is also False while a node is down.
			if c.Work() && c.Type != "Resized" {
				running = append(running, chain.ConditionLink(o.Object, c))
			}
		}
	}

	if update, updating := providerUpdate(p); updating {
		running = append(running, update)
	}
	return running
}

// providerUpdate finds the status with which a provider reports a routine update of a MachinePool or
// managed control plane, which no counter shows.
func providerUpdate(p *Pool) (chain.Link, bool) {
	var o *tree.Object
	switch {
	case p.Tree.Manager == tree.Provider && p.Tree.Availability == tree.Available:
		o = p.Tree.Infrastructure
	case p.Tree.IsHostedControlPlane() && !p.Tree.NeverAvailable():
		o = p.Tree.Pool
	default:
		return chain.Link{}, false
	}

	if state, updating := updatingState(o); updating {
		return state, true
	}

	c := providerReadiness(p, o)
	if c.Type == "" {
		o = p.Tree.Pool
		c = o.Condition("InfrastructureReady")
	}
	// Severity Info marks a routine update rather than a failure.
	return chain.ConditionLink(o.Object, c), c.False() && c.Severity() == "Info"
}

// providerReadiness returns Ready or, if there is none, an abnormal condition with a similar name. Such
// a condition is always abnormal in a pool that is scaled to zero, so it is ignored there.
func providerReadiness(p *Pool, o *tree.Object) tree.Condition {
	ready := o.Condition("Ready")
	if ready.Type != "" || p.Tree.WantsNoMachines {
		return ready
	}

	// Goal is true for a type that ends in Ready, Healthy or a similar word.
	if i := slices.IndexFunc(o.AbnormalConditions(), tree.Condition.Goal); i >= 0 {
		return o.AbnormalConditions()[i]
	}
	return ready
}

// updatingState returns the provider's state field, if it shows an update. o may be nil. The state can
// change without an edit, so its time is the last write of the status.
func updatingState(o *tree.Object) (chain.Link, bool) {
	if o == nil {
		return chain.Link{}, false
	}

	for _, updating := range provider.UpdatingStates() {
		if state := o.Find("status", updating.Field); state.Text() == updating.Value {
			return chain.Link{
				Object:  o.Object,
				Reason:  state.Text(),
				Message: state.Path() + " is " + state.Text(),
				At:      state,
				Since:   conditions.SubresourceWrittenAt(o.Object, "status"),
			}, true
		}
	}
	return chain.Link{}, false
}
