package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// poolDeletion returns, as unmet steps, the pauses or the finalizer that have blocked a pool's deletion
// for too long. It reports no finalizer while the steps of the deleting Machines (machineSteps) explain
// the wait.
func poolDeletion(p *Pool, machineSteps List) List {
	if pauses := pausedDeletion(p); len(pauses) > 0 {
		return pauses
	}
	if machineSteps.AnyReported(Unmet.IsOverdue) || machineHasOwnLimit(p) {
		return nil
	}

	since := tree.Latest(p.Tree.Pool.ProgressSeenAt, p.Tree.Pool.DeletedAt)
	limit := limits.Finalizers
	if !p.Tree.Pool.Deleting { // only its Cluster or HostedCluster is
		since = p.Tree.ParentCluster.DeletedAt
		limit = limits.ClusterDeletion
	}
	for _, m := range p.Tree.Machines {
		since = tree.Latest(since, m.DeletedAt)
	}
	if !p.isOverdue(since, limit) {
		return nil
	}

	o := innermostDeleted(p)
	return List{{
		Step:      RemoveFinalizers,
		Object:    o,
		Condition: p.ChainReader().PendingDeletion(o),
		Causes:    finalizerCauses(p, o, since),
		Since:     since,
		State:     Overdue,
		Kind:      Stalled,
	}}
}

// machineHasOwnLimit reports whether a deleting Machine is at a step with its own time limit, such as a
// drain, which may be longer than the limit for the pool's finalizers. On bare metal, that is assumed
// even if the Machine reports nothing.
func machineHasOwnLimit(p *Pool) bool {
	for _, m := range p.Tree.Machines {
		if !m.Deleting {
			continue
		}

		_, c := currentDeletionStage(m.Conditions())
		silent := c.Type == "" && m.ProgressSeenAt.IsZero()
		if !silent || p.Tree.IsBareMetal() {
			return true
		}
	}
	return false
}

// innermostDeleted returns the deleting object that the pool's other objects wait for.
func innermostDeleted(p *Pool) *tree.Object {
	objects := slices.Clone(p.Tree.Machines)
	for _, set := range p.Tree.Sets {
		objects = append(objects, set.Object)
	}
	objects = append(objects, tree.DistinctNonNil(p.Tree.Infrastructure, p.Tree.ClusterAPIPool, p.Tree.Pool)...)

	for _, o := range objects {
		if o.Deleting {
			return o
		}
	}
	return p.Tree.ParentCluster
}

// finalizerCauses returns why a finalizer stays: the provider's object, a Warning Event or a stopped operator.
func finalizerCauses(p *Pool, o *tree.Object, since time.Time) []chain.Link {
	if o.Infrastructure != nil && o.Infrastructure.Deleting {
		return p.ChainReader().ChainOf(o.Infrastructure, since)
	}
	if event, found := p.ChainReader().LatestWarning(o, since); found {
		return []chain.Link{event}
	}

	// Faults are the problems that the caller has found.
	for _, f := range p.Faults {
		if f.Step == OperatorReconcile && o == p.Tree.Pool {
			return []chain.Link{chain.ConditionLink(o.Object, f.Condition)}
		}
	}
	return nil
}

// pausedDeletion returns the pauses that have blocked a deletion for too long.
func pausedDeletion(p *Pool) List {
	var found List
	template := Unmet{Step: Unpause, Since: p.Tree.DeletionStart(), State: Overdue, Kind: Stalled}

	if p.Tree.ClusterPaused() {
		u := template
		u.Object = p.Tree.Cluster
		u.Situation = ClusterPausedInDeletion
		u.Condition = tree.Condition{
			Reason:  "Paused",
			Message: "it is paused (spec.paused), so none of its machines is deleted",
			Value:   p.Tree.Cluster.Get("spec", "paused"),
		}
		found = append(found, u)
	}

	// Find the objects with a pause annotation. Deleting Machines are left out, because
	// machineDeletions reports those.
	objects := append(tree.DistinctNonNil(p.Tree.Cluster), p.Tree.PoolLevelObjects...)
	for _, m := range p.Tree.Machines {
		if !m.Deleting {
			objects = append(objects, m)
		}
	}

	for _, o := range objects {
		if annotation := o.PauseAnnotation(); annotation.Present() {
			u := template
			u.Object = o
			u.Condition = tree.Condition{
				Reason:  "Paused",
				Message: "it is paused (annotation " + wellknown.PausedAnnotation + "), which blocks the deletion",
				Value:   annotation,
			}
			found = append(found, u)
		}
	}

	if len(found) == 0 || !p.isOverdue(template.Since, limits.Blocked) {
		return nil
	}
	return found
}
