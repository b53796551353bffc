package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

func waitsByDesign(in *Input, found UnmetList) bool {
	return len(in.Holds) > 0 || slices.ContainsFunc(found, func(unmet Unmet) bool { return unmet.Hold() != NoHold })
}

// observePause lists a pause as a blocker at once, whether or not it can become overdue.
func observePause(unmet Unmet, limit timeLimit) []observation {
	return []observation{{unmet: unmet, limit: limit, listedAtOnce: true}}
}

// pauseOfObject returns the step Unpause if a Machine, MachineSet or MachineDeployment has the annotation
// cluster.x-k8s.io/paused, although its pool is not paused. How much that matters depends on what the
// object has left to do. skipOtherSteps is true if the pause explains whatever else it waits for.
func pauseOfObject(in *Input, o *tree.Object) (found []observation, skipOtherSteps bool) {
	annotation := o.PauseAnnotation()
	if !annotation.Present() || in.Tree.Paused {
		return nil, false
	}
	if o == in.Tree.Pool || o == in.Tree.Infrastructure {
		return nil, false // these stand for the whole pool, and not for a part of it
	}

	unmet := Unmet{Step: Unpause, ReportAs: Blocking, PoolEffect: PausesIdleObject}
	unmet.Object = o
	unmet.Condition = tree.Condition{
		Reason:  "Paused",
		Message: "annotation " + wellknown.PausedAnnotation + " stops the reconciliation of this " + o.Kind,
		Value:   annotation,
	}

	poolHasWork := in.Tree.Work != tree.NoWork
	awaitsNode := o.IsMachine() && o.LacksNode()
	switch {
	case o.Deleting: // the pause blocks its deletion
		unmet.PoolEffect = BlocksWork
		unmet.Since = o.DeletedAt
		return observePause(unmet, after(limits.Blocked.Duration())), true
	case o.UpToDate && o.IsMachine() && !o.LacksNode():
		unmet.PoolEffect = BlocksNothing // nothing has to happen to it yet
		return observePause(unmet, noLimit), false
	case poolHasWork, awaitsNode: // the pool is then Suspended
		unmet.PoolEffect = PausesWork
	}
	return observePause(unmet, noLimit), true
}

// pausedCluster returns the Unpause step of a paused Cluster whose NodePool is not paused itself.
// Pausing a HostedCluster pauses its Cluster, which blocks nothing while the pool is idle.
func pausedCluster(in *Input, earlier UnmetList) []observation {
	if in.Tree.Paused || !isChangingOrUnavailable(in, earlier) {
		return nil
	}
	unmet := Unmet{Step: Unpause, ReportAs: Blocking, PoolEffect: PausesWork}
	unmet.SpecialCase = HostedClusterPaused

	if in.Tree.ClusterPaused() {
		unmet.Object = in.Tree.Cluster
		unmet.Condition = tree.Condition{
			Message: "spec.paused stops the reconciliation of all its machines",
			Value:   in.Tree.Cluster.Get("spec", "paused"),
		}
		return observePause(unmet, noLimit)
	}

	// Without the Cluster in the input, use the Paused condition of the MachineDeployment.
	machineDeployment := in.Tree.ClusterAPIPool
	paused := machineDeployment.Condition("Paused")
	if in.Tree.Cluster != nil || !paused.True() {
		return nil
	}
	if machineDeployment.PauseAnnotation().Present() {
		return nil // pauseOfObject reports that
	}
	unmet.Object = machineDeployment
	unmet.Condition = paused
	return observePause(unmet, noLimit)
}
