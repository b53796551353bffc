package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// HoldKind is a reason for which a pool waits by design.
type HoldKind int

// The kinds of hold.
const (
	NoHold HoldKind = iota
	HoldPaused
	HoldOnDelete
	// HoldDeferred is an upgrade that an annotation in the topology defers.
	HoldDeferred
	// HoldOthersFirst is a wait for the control plane, another pool or a lifecycle hook.
	HoldOthersFirst
)

// Hold is a wait by design, such as a pause.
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

func waitsByDesign(p *Pool, found List) bool {
	return len(p.Holds) > 0 || slices.ContainsFunc(found, func(u Unmet) bool { return u.Hold() != NoHold })
}

// pauseOfObject returns the step Unpause for a paused Machine, MachineSet or MachineDeployment of an
// unpaused pool. skipOtherSteps is true if the pause explains its other steps.
func pauseOfObject(p *Pool, o *tree.Object) (found List, skipOtherSteps bool) {
	annotation := o.PauseAnnotation()
	if !annotation.Present() || p.Tree.Paused {
		return nil, false
	}
	if o == p.Tree.Pool || o == p.Tree.Infrastructure {
		return nil, false
	}

	u := Unmet{Step: Unpause, Object: o, State: ListedAsBlocker, Effect: PausesIdleObject}
	u.Condition = tree.Condition{
		Reason:  "Paused",
		Message: "annotation " + wellknown.PausedAnnotation + " stops the reconciliation of this " + o.Kind,
		Value:   annotation,
	}

	awaitsNode := o.IsMachine() && !o.HasNode()
	switch {
	case o.Deleting: // the pause blocks its deletion
		u.Effect = BlocksWork
		u.Since = o.DeletedAt
		u = u.withLimit(p.Clock, limits.Blocked.Duration())
	case o.UpToDate && o.HasNode():
		u.Effect = BlocksNothing // nothing has to happen to it yet
		return List{u}, false
	case p.Tree.Work != tree.NoWork, awaitsNode: // the pause suspends the pool's work
		u.Effect = PausesWork
	}
	return List{u}, true
}

// pausedCluster returns the Unpause step of a paused Cluster whose NodePool is not paused itself.
// Pausing a HostedCluster pauses its Cluster, which blocks nothing while the pool is idle.
func pausedCluster(p *Pool, earlier List) List {
	if p.Tree.Paused || !isUnsettled(p, earlier) {
		return nil
	}
	u := Unmet{Step: Unpause, State: ListedAsBlocker, Effect: PausesWork, Situation: HostedClusterPaused}

	if p.Tree.ClusterPaused() {
		u.Object = p.Tree.Cluster
		u.Condition = tree.Condition{
			Message: "spec.paused stops the reconciliation of all its machines",
			Value:   p.Tree.Cluster.Get("spec", "paused"),
		}
		return List{u}
	}

	// Without the Cluster in the input, use the Paused condition of the MachineDeployment.
	paused := p.Tree.ClusterAPIPool.Condition("Paused")
	if p.Tree.Cluster != nil || !paused.True() {
		return nil
	}
	if p.Tree.ClusterAPIPool.PauseAnnotation().Present() {
		return nil // pauseOfObject reports that
	}
	u.Object = p.Tree.ClusterAPIPool
	u.Condition = paused
	return List{u}
}
