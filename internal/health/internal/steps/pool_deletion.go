package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// poolDeletion returns, as unmet steps, the pauses or the finalizer that have blocked a pool's deletion
// for too long. It reports no finalizer while the steps of the deleting Machines (machineSteps) explain
// the wait.
func poolDeletion(in *Input, machineSteps UnmetList) []observation {
	if pauses := pausedDeletion(in); len(pauses) > 0 {
		return pauses
	}
	machineIsOverdue := machineSteps.AnyOverdueOrBlocking(Unmet.IsOverdue)
	if machineIsOverdue || machineHasOwnLimit(in) {
		return nil
	}

	// The time limit restarts with each sign of progress, such as another Machine that begins to delete.
	since := timestamps.Latest(in.Tree.Pool.WatchSawProgressAt, in.Tree.Pool.DeletedAt)
	limit := limits.Finalizers
	if !in.Tree.Pool.Deleting { // only its Cluster or HostedCluster is
		since = in.Tree.ParentCluster.DeletedAt
		limit = limits.ClusterDeletion
	}
	for _, m := range in.Tree.Machines {
		since = timestamps.Latest(since, m.DeletedAt)
	}
	if !in.isOverdue(since, limit) {
		return nil
	}

	o := innermostDeleted(in)
	unmet := Unmet{
		Step:      RemoveFinalizers,
		Object:    o,
		Condition: in.ChainReader().PendingDeletion(o),
		Causes:    finalizerCauses(in, o, since),
		Since:     since,
		ReportAs:  Stalled,
	}
	return []observation{{unmet: unmet, limit: alreadyOverdue}}
}

// machineHasOwnLimit reports whether a deleting Machine is at a step with its own time limit, such as a
// drain, which may be longer than the limit for the pool's finalizers. On bare metal, that is assumed
// even if the Machine reports nothing.
func machineHasOwnLimit(in *Input) bool {
	for _, m := range in.Tree.Machines {
		if !m.Deleting {
			continue
		}

		_, stageCondition := currentDeletionStage(m.Conditions())
		reportsStage := stageCondition.Type != ""
		wasSeenToProgress := !m.WatchSawProgressAt.IsZero()
		if reportsStage || wasSeenToProgress || in.Tree.IsBareMetal() {
			return true
		}
	}
	return false
}

// innermostDeleted returns the deleting object that the pool's other objects wait for.
func innermostDeleted(in *Input) *tree.Object {
	objects := slices.Clone(in.Tree.Machines)
	for _, set := range in.Tree.Sets {
		objects = append(objects, set.Object)
	}
	if in.Tree.IsCluster() { // A Cluster deletes its control plane first, and then its infrastructure.
		objects = tree.DistinctNonNil(in.Tree.ControlPlane, in.Tree.ClusterInfrastructure, in.Tree.Cluster)
	}
	objects = append(objects, tree.DistinctNonNil(in.Tree.Infrastructure, in.Tree.ClusterAPIPool, in.Tree.Pool)...)

	for _, o := range objects {
		if o.Deleting {
			return o
		}
	}
	return in.Tree.ParentCluster
}

// finalizerCauses returns why a finalizer stays: the provider's object, a Warning Event or a stopped operator.
func finalizerCauses(in *Input, o *tree.Object, since time.Time) []chain.Link {
	if o.Infrastructure != nil && o.Infrastructure.Deleting {
		return in.ChainReader().CauseChainOf(o.Infrastructure, since)
	}
	if in.Tree.IsCluster() && o != in.Tree.Pool && o != in.Tree.Cluster {
		return in.ChainReader().CauseChainOf(o, since)
	}
	if event, found := in.ChainReader().LatestWarning(o, since); found {
		return []chain.Link{event}
	}

	// A NodePool keeps its finalizer while the HyperShift operator does not reconcile it.
	for _, f := range in.Faults {
		if f.Step == OperatorReconcile && o == in.Tree.Pool {
			return []chain.Link{chain.ConditionLink(o.Object, f.Condition)}
		}
	}
	return nil
}

// pausedDeletion returns the pauses that have blocked a deletion for too long.
func pausedDeletion(in *Input) []observation {
	var found []observation
	template := Unmet{Step: Unpause, Since: in.Tree.DeletionStart(), ReportAs: Stalled}

	if in.Tree.ClusterPaused() {
		unmet := template
		unmet.Object = in.Tree.Cluster
		unmet.SpecialCase = ClusterPausedInDeletion
		unmet.Condition = tree.Condition{
			Reason:  "Paused",
			Message: "it is paused (spec.paused), so none of its machines is deleted",
			Value:   in.Tree.Cluster.Get("spec", "paused"),
		}
		found = append(found, observation{unmet: unmet, limit: alreadyOverdue})
	}

	// Find the objects with a pause annotation. Deleting Machines are left out, because
	// machineDeletions reports those.
	objects := append(tree.DistinctNonNil(in.Tree.Cluster), in.Tree.PoolLevelObjects...)
	for _, m := range in.Tree.Machines {
		if !m.Deleting {
			objects = append(objects, m)
		}
	}

	for _, o := range objects {
		if annotation := o.PauseAnnotation(); annotation.Present() {
			unmet := template
			unmet.Object = o
			unmet.Condition = tree.Condition{
				Reason:  "Paused",
				Message: "it is paused (annotation " + wellknown.PausedAnnotation + "), which blocks the deletion",
				Value:   annotation,
			}
			found = append(found, observation{unmet: unmet, limit: alreadyOverdue})
		}
	}

	if len(found) == 0 || !in.isOverdue(template.Since, limits.Blocked) {
		return nil
	}
	return found
}
