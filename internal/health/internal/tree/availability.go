package tree

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Availability says whether the wanted machines are available.
type Availability int

// The availabilities.
const (
	NotReported Availability = iota
	Available
	Unavailable
)

// availability uses the most exact source that the pool has: counters, conditions, then status fields.
func (t *Tree) availability() Availability {
	if t.Counts.Desired != nil && t.Counts.Available != nil {
		return availableIf(*t.Counts.Available >= *t.Counts.Desired)
	}
	if t.WantsNoMachines {
		return Available
	}

	// Until it is provisioned, a MachinePool has no counters, and its Ready is True.
	status := t.Pool.Find("status")
	if provisioned, known := poolspec.Bool(status.Find("initialization", "infrastructureProvisioned")); known && !provisioned {
		return Unavailable
	}

	if c := t.ReadinessCondition(); c.Type != "" {
		return availableIf(c.True())
	}
	if ready, known := poolspec.Bool(status.Find("ready")); known {
		return availableIf(ready)
	}
	if t.Converged { // a pool without machines that runs the wanted version
		return Available
	}

	unavailable, _ := status.Find("unavailableReplicas").Int()
	if unavailable > 0 || t.controlPlaneIsUninitialized() {
		return Unavailable
	}
	return NotReported
}

func availableIf(ok bool) Availability {
	if ok {
		return Available
	}
	return Unavailable
}

// ReadinessCondition returns the pool's Available or Ready condition, or zero.
func (t *Tree) ReadinessCondition() Condition {
	if c := t.Pool.Condition("Available", "Ready"); c.Type != "" {
		return c
	}
	return t.ClusterAPIPool.Condition("Available", "Ready")
}

// NeverAvailable reports whether the pool has been unavailable since its creation.
func (t *Tree) NeverAvailable() bool {
	if t.controlPlaneIsUninitialized() {
		return true
	}
	if c := t.ReadinessCondition(); c.Type != "" {
		return conditions.IsAbnormal(c) && t.Pool.unchangedSinceCreation(c)
	}
	return slices.ContainsFunc(t.Pool.abnormal, t.Pool.unchangedSinceCreation)
}

func (t *Tree) controlPlaneIsUninitialized() bool {
	initialized, known := t.controlPlaneInitialized()
	return known && !initialized
}

// controlPlaneInitialized reads the control plane contract's field, in either API version. Providers
// omit it while it is false, or reset it during an update, so the Cluster's condition counts too.
func (t *Tree) controlPlaneInitialized() (initialized, known bool) {
	var clusterCondition Condition
	if t.IsControlPlane() {
		clusterCondition = t.Cluster.Condition("ControlPlaneInitialized")
	}

	status := t.Pool.Find("status")
	for _, field := range []model.Value{status.Find("initialization", "controlPlaneInitialized"), status.Find("initialized")} {
		if value, isSet := poolspec.Bool(field); isSet {
			return value || clusterCondition.True(), true
		}
	}
	return false, clusterCondition.False()
}
