package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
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

// InPlaceFailed is the reason of a False Updating* condition that does not
// mean "done".
const InPlaceFailed = "InplaceUpgradeFailed"

// afterPause lists the conditions that a pass writes only after it has looked at a
// pause of the pool, in every generation. The others are kept up to date in a pause.
var afterPause = []string{UpdatingTemplate, "AutorepairEnabled", "Ready"}

// Condition is one entry of status.conditions.
type Condition health.Condition

// True reports whether the status is True. A failure may also have an empty status.
func (c Condition) True() bool { return health.Condition(c).True() }

// False reports whether the status is False.
func (c Condition) False() bool { return health.Condition(c).False() }

// Summary is the message on one line or, without one, the type, status and reason.
func (c Condition) Summary() string { return health.Condition(c).Summary() }

// Conditions are the conditions of one object, in its order.
type Conditions []Condition

// ReadConditions reads a list of conditions, as found below status.
func ReadConditions(list model.Value) Conditions {
	return lists.Map(conditions.Read(list), func(c health.Condition) Condition { return Condition(c) })
}

// Get finds a condition by type.
func (cs Conditions) Get(typ string) (Condition, bool) {
	for i := range cs {
		if cs[i].Type == typ {
			return cs[i], true
		}
	}
	return Condition{}, false
}

// Blocking lists the conditions that stop the operator's pass, in the order
// of evaluation; the conditions after the first are stale.
func (cs Conditions) Blocking() []Condition {
	return lists.Pick(conditions.StopsPass, func(typ string) (Condition, bool) {
		c, found := cs.Get(typ)
		return c, found && health.Condition(c).EndsPass()
	})
}
