package tree

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// IsMachine reports whether the object is a Machine of Cluster API.
func (o *Object) IsMachine() bool { return o.Kind == "Machine" }

// Phase returns status.phase of a Machine.
func (o *Object) Phase() string { return o.Find("status", "phase").Text() }

// HasNode reports whether a Machine names its Node.
func (o *Object) HasNode() bool { return o.Find("status", "nodeRef", "name").Exists() }

// LacksNode reports whether a Machine needs a Node, and names none.
func (o *Object) LacksNode() bool { return !o.HasNode() && !o.needsNoNode }

// HasJoined reports whether a Machine has had the Node that it needs. Some dumps show that only in the phase.
func (o *Object) HasJoined() bool { return !o.LacksNode() || o.Phase() == "Running" }

// LacksInstance reports whether a Machine's instance is known not to be provisioned, whatever its
// conditions say. Metal3 reports Ready while its host is still being imaged.
func (o *Object) LacksInstance() bool {
	if o.Find("spec", "providerID").Text() != "" {
		return false
	}

	// A dump may have been stripped of the provider ID, so its absence alone proves nothing.
	phase := o.Phase()
	if phase == "Pending" || phase == "Provisioning" {
		return true
	}
	return o.Infrastructure != nil && o.Infrastructure.ReportsNotProvisioned()
}

// ReportsNotProvisioned reports whether a provider's object sets ready or provisioned to false.
func (o *Object) ReportsNotProvisioned() bool {
	status := o.Find("status")
	return poolspec.IsFalse(status.Find("ready")) || poolspec.IsFalse(status.Find("initialization", "provisioned"))
}

// NeverHealthy reports whether a Machine has no Node, or one that has been unhealthy from the start.
func (o *Object) NeverHealthy() bool {
	if !o.HasJoined() {
		return true
	}
	node := o.Condition("NodeHealthy")
	return conditions.IsAbnormal(node) && o.unchangedSinceCreation(node)
}

// isProvisioned reports whether a Machine has its bootstrap data, its instance and a healthy Node.
func (o *Object) isProvisioned() bool {
	if o.Deleting || o.LacksNode() {
		return false
	}
	if _, failed := conditions.TerminalFailure(o.Object); failed {
		return false
	}
	return o.abnormal.Get("BootstrapConfigReady", "BootstrapReady", "InfrastructureReady", "NodeHealthy").Type == ""
}

// initialConditionsPeriod is how long after its creation an object may get its first conditions.
const initialConditionsPeriod = 10 * time.Minute

func (o *Object) unchangedSinceCreation(c Condition) bool {
	return !c.Changed.IsZero() && c.Changed.Sub(o.CreatedAt) < initialConditionsPeriod
}

// acceptMissingNode drops the conditions that stay abnormal on a Machine that runs no kubelet.
func (o *Object) acceptMissingNode() {
	o.needsNoNode = true
	o.setConditions(slices.DeleteFunc(o.conditions, func(c Condition) bool {
		return slices.Contains([]string{"NodeHealthy", "NodeReady", "Ready", "Available"}, c.Type)
	}))
}
