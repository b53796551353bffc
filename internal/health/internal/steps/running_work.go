package steps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// RunningWork lists the conditions with which the pool says that work is running, such as
// RollingOut=True or ScalingUp=True. It also looks at the MachineDeployment behind a NodePool
// (ClusterAPIPool), and at the provider's object behind a MachinePool (Infrastructure).
func (in *Input) RunningWork() []chain.Link {
	var running []chain.Link
	for _, o := range tree.DistinctNonNil(in.Tree.Pool, in.Tree.ClusterAPIPool, in.Tree.Infrastructure) {
		for _, c := range o.AbnormalConditions() {
			// Resized is also False while a node is down.
			if conditions.TracksRolloutOrScaling(c) && c.Type != "Resized" {
				running = append(running, chain.ConditionLink(o.Object, c))
			}
		}
	}

	if update, updating := providerUpdate(in); updating {
		running = append(running, update)
	}
	return running
}

// providerUpdate finds the status with which a provider reports a routine update of a MachinePool or
// managed control plane, which no replica count shows. That is a state field, such as
// status.nodepoolLifecycleState: UPDATING, or a readiness condition that is False with severity Info.
func providerUpdate(in *Input) (status chain.Link, updating bool) {
	// A pool that is still being created can have the same status, so it must have been available.
	var providerObject *tree.Object
	switch {
	case in.Tree.IsMachinePool() && in.Tree.Availability == tree.Available:
		providerObject = in.Tree.Infrastructure
	case in.Tree.IsHostedControlPlane() && !in.Tree.NeverAvailable():
		providerObject = in.Tree.Pool
	default:
		return chain.Link{}, false
	}

	if state, found := updatingState(providerObject); found {
		return state, true
	}
	if in.Tree.WantsNoMachines && in.Tree.IsMachinePool() && providerObject != nil && poolspec.IsTrue(providerObject.Find("status", "ready")) {
		return chain.Link{}, false // The conditions of an empty ROSA pool never become True.
	}
	ready := providerReadiness(in, providerObject)
	if ready.Type != "" { // The condition exists.
		return chain.ConditionLink(providerObject.Object, ready), showsRoutineUpdate(ready)
	}

	// The provider's object may be missing from the input, but Cluster API mirrors its readiness.
	mirrored := in.Tree.Pool.Condition("InfrastructureReady")
	return chain.ConditionLink(in.Tree.Pool.Object, mirrored), showsRoutineUpdate(mirrored)
}

func showsRoutineUpdate(ready tree.Condition) bool {
	return ready.False() && ready.Severity() == "Info"
}

// providerReadiness returns Ready or, if there is none, an abnormal condition with a similar name. Such
// a condition is always abnormal in a pool that is scaled to zero, so it is ignored there.
func providerReadiness(in *Input, o *tree.Object) tree.Condition {
	ready := o.Condition("Ready")
	if ready.Type != "" || in.Tree.WantsNoMachines {
		return ready
	}

	if i := slices.IndexFunc(o.AbnormalConditions(), conditions.IsReadinessType); i >= 0 {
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
