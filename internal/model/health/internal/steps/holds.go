package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// HoldKind is a reason for which a pool waits by design.
type HoldKind int

// The kinds of hold.
const (
	NoHold HoldKind = iota
	HoldPaused
	HoldOnDelete
	// HoldDeferred is an annotation in the topology.
	HoldDeferred
	// HoldOthersFirst is the control plane, another pool or a lifecycle hook.
	HoldOthersFirst
)

// Hold is a wait by design.
type Hold struct {
	Kind      HoldKind
	Object    *model.Object
	Condition tree.Condition
	// Others are the pools that go first.
	Others []*model.Object
	// Until completes "waiting for", and Advice says how to end the wait.
	Until, Advice string
	// Ends is when the wait ends by itself, zero if it does not.
	Ends time.Time
}

func isHeld(p *Pool, found List) bool {
	return len(p.Holds) > 0 || slices.ContainsFunc(found, func(u Unmet) bool { return u.Hold != NoHold })
}

// pausedPart finds the pause of a Machine, MachineSet or workload in a pool that is not paused
// itself. It also reports whether that makes the object's other steps meaningless.
func pausedPart(p *Pool, o *tree.Object) (found List, frozen bool) {
	annotation := o.Pause()
	if !annotation.Present() || p.Paused {
		return nil, false
	}
	if o == p.Pool || o == p.Infrastructure {
		return nil, false
	}

	u := Unmet{Step: Unpause, Object: o, State: Listed, Effect: ByDesign}
	u.Condition = tree.Condition{
		Reason:  "Paused",
		Message: "annotation " + conditions.PausedAnnotation + " stops the reconciliation of this " + o.Kind,
		Value:   annotation,
	}

	awaitsNode := o.IsMachine() && !o.HasNode()
	switch {
	case o.Deleting:
		u.Effect = HoldsWork
		u.Since = o.Deleted
		u.State = lateOr(p.late(u.Since, limits.Blocked), Listed)
	case o.Current && o.HasNode():
		u.Effect = BesideWork // nothing has to happen to it yet
		return List{u}, false
	case p.Work != tree.NoWork, awaitsNode:
		u.Hold = HoldPaused
	}
	return List{u}, true
}

// pausedCluster finds a paused Cluster below a NodePool that is not paused itself. At rest
// that holds nothing: pausing a HostedCluster pauses its Cluster.
func pausedCluster(p *Pool, earlier List) List {
	if p.Paused || !moves(p, earlier) {
		return nil
	}
	u := Unmet{Step: Unpause, State: Listed, Effect: ByDesign, Hold: HoldPaused, Situation: HostedClusterPaused}

	if p.ClusterPaused() {
		u.Object = p.Cluster
		u.Condition = tree.Condition{
			Message: "spec.paused stops the reconciliation of all its machines",
			Value:   p.Cluster.Get("spec", "paused"),
		}
		return List{u}
	}

	// Without the Cluster in the input, the workload's condition tells.
	paused := p.Workload.Condition("Paused")
	if p.Cluster != nil || !paused.True() {
		return nil
	}
	if p.Workload.Pause().Present() {
		return nil // pausedPart reports that
	}
	u.Object = p.Workload
	u.Condition = paused
	return List{u}
}
