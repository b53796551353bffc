package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Types of NodePool conditions that the explanation reads.
const (
	UpdatingConfig      = "UpdatingConfig"
	UpdatingVersion     = "UpdatingVersion"
	UpdatingTemplate    = "UpdatingPlatformMachineTemplate"
	configUpdatePending = "ConfigUpdatePending"
	ValidPayload        = "ValidGeneratedPayload"
	ReachedIgnition     = "ReachedIgnitionEndpoint"
	validRelease        = "ValidReleaseImage"
)

// InPlaceFailed is the reason with which an Updating* condition is False because the upgrade failed,
// not because it finished.
const InPlaceFailed = "InplaceUpgradeFailed"

// conditionsWrittenLast come at the end of a reconcile, so a pause or a failed step leaves them stale.
var conditionsWrittenLast = []string{UpdatingTemplate, "AutorepairEnabled", "Ready"}

// Condition is one entry of status.conditions.
type Condition = conditions.Condition

// Conditions are the conditions of one object, in its order.
type Conditions []Condition

// ReadConditions reads a list of conditions, as found below status.
func ReadConditions(list model.Value) Conditions { return Conditions(conditions.Read(list)) }

// Get finds a condition by type.
func (cs Conditions) Get(typ string) (Condition, bool) {
	for i := range cs {
		if cs[i].Type == typ {
			return cs[i], true
		}
	}
	return Condition{}, false
}

// Blocking returns the conditions that stop the operator's reconcile, in the order in which it
// evaluates them. All but the first are stale.
func (cs Conditions) Blocking() []Condition {
	return lists.FilterMap(conditions.ReconcileStoppingTypes, func(typ string) (Condition, bool) {
		c, found := cs.Get(typ)
		return c, found && conditions.StopsNodePoolReconcile(c)
	})
}

// Fresh reports whether a condition was written for the present generation of
// the pool.
func (p *Pool) Fresh(c Condition) bool {
	generation, ok := p.Object.Find("metadata", "generation").Int()
	return !ok || c.ObservedGeneration >= generation
}

// Current returns the condition of the given type if it is up to date. It is not if the operator has yet
// to see an edit, or if a failure or a pause ends its reconcile before it writes the condition.
func (p *Pool) Current(typ string) (Condition, bool) {
	c, found := p.Conditions.Get(typ)
	if !found || !p.Fresh(c) || p.failsBeforeWriting(typ) || p.otherInputWasEdited(typ) {
		return Condition{}, false
	}
	return c, !p.Suspended(typ)
}

// failsBeforeWriting reports whether the operator's last reconcile failed before it reached a condition.
func (p *Pool) failsBeforeWriting(typ string) bool {
	failedStep := p.stepOfLastFailure()
	if !failedStep.ReportsUpdates() { // The operator stops before it writes the Updating conditions.
		return true
	}
	return failedStep != reconcile.None && slices.Contains(conditionsWrittenLast, typ)
}

// otherInputWasEdited reports whether a condition depends on another object, such as a ConfigMap, that
// was edited after the last reconcile. The NodePool's generation does not show that.
func (p *Pool) otherInputWasEdited(typ string) bool {
	if typ == UpdatingVersion {
		return false // it depends on the NodePool alone
	}
	lastReconcile := p.Pass
	return lastReconcile.InputEdited != ""
}

// Suspended reports whether a pause keeps a condition from being written.
func (p *Pool) Suspended(typ string) bool {
	return p.Paused() && slices.Contains(conditionsWrittenLast, typ)
}
