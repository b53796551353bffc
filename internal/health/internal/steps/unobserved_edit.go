package steps

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// EditNotObserved is the reason of the link that UnobservedEdit returns.
const EditNotObserved = "EditNotObserved"

// reconcileDelay is how soon after an edit a controller has looked at it.
const reconcileDelay = 2 * time.Minute

// UnobservedEdit finds an object whose status.observedGeneration is behind its metadata.generation, or a
// very recent edit of configuration that the pool refers to. The result describes and dates that edit.
func (in *Input) UnobservedEdit() (chain.Link, bool) {
	edited := []*tree.Object{in.Tree.Pool, in.Tree.ClusterAPIPool} // for a NodePool, the second is its MachineDeployment or MachineSet
	if in.Tree.IsNodePool() {
		hostedCluster := in.Tree.ParentCluster
		edited = append(edited, hostedCluster)
	}

	for _, o := range tree.DistinctNonNil(edited...) {
		observed := o.ObservedGeneration()
		if observed > 0 && observed < o.Generation() && !in.lagsOnlyBySelectorLoop(o) {
			return chain.Link{
				Object:  o.Object,
				Reason:  EditNotObserved,
				Message: fmt.Sprintf("its controller has not seen the latest edit: the spec is at generation %d, the status at %d", o.Generation(), observed),
				Since:   timestamps.Latest(o.LatestEditAt(), o.WatchSawProgressAt),
			}, true
		}
	}

	// An edit of a referenced object changes no generation, and a reconcile may leave no
	// trace. So assume that the controller has seen such an edit after reconcileDelay. Without such an
	// edit, InputEditedAt is zero, which is long ago.
	if in.Clock.Timer.Reached(in.InputEditedAt.Add(reconcileDelay)) {
		return chain.Link{}, false
	}
	return chain.Link{
		Object:  in.Tree.Pool.Object,
		Reason:  EditNotObserved,
		Message: "its configuration was edited after the last recorded reconcile",
		Since:   in.InputEditedAt,
	}, true
}

// lagsOnlyBySelectorLoop reports whether an in-place NodePool's MachineSet is behind by one write that changes no
// machine. From v0.1.86 to v0.1.89, the HyperShift operator removes the cluster's label from the selector in every
// reconcile, and Cluster API puts it back (OCPBUGS-152233). A new size in the same write shows in the counters.
func (in *Input) lagsOnlyBySelectorLoop(o *tree.Object) bool {
	if !in.Tree.IsNodePool() || o.GroupKind() != model.MachineSetKind || o.ObservedGeneration() != o.Generation()-1 {
		return false
	}
	selector := o.Find("spec", "selector", "matchLabels")
	return selector.Exists() && !selector.Find(wellknown.ClusterNameLabel).Exists()
}

// unobservedEditStep chooses the limit for an edit that a controller has not observed. If the edit's time is
// unknown, it is overdue only if the controller is down.
func unobservedEditStep(in *Input, edit chain.Link, lastActivity time.Time) observation {
	unmet := Unmet{Step: ObserveEdit, Object: in.Tree.ObjectFor(edit.Object), Since: timestamps.Latest(lastActivity, edit.Since), ReportAs: Stalled}
	unmet.Condition = tree.Condition{Reason: edit.Reason, Message: edit.Message, Value: edit.Object.Get("status")}

	if !edit.Since.IsZero() {
		return observation{unmet: unmet, limit: after(limits.UnseenEdit.Duration())}
	}

	if controller, down := in.UnavailableController(edit.Object); down {
		unmet.Since = controller.Since
		return observation{unmet: unmet, limit: alreadyOverdue}
	}
	if !lastActivity.IsZero() && in.isOverdue(lastActivity, limits.UndatedEdit) {
		// The pool has long been quiet, so the edit may be a moment or a month old. Its health becomes Unknown.
		return observation{unmet: unmet, limit: unknownStart}
	}
	return observation{unmet: unmet, limit: noLimit}
}
