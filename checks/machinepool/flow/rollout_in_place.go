package flow

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/ternary"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// keepsMembers returns how certain it is that a change of an input only restarts the group's instances
// or updates them in place, although it sets off the rollout. For example, a Google instance group with
// minimal_action = "RESTART" keeps its instances if a new template differs only in metadata, labels or tags.
// rollout.Spares holds such arguments and conditions, and is nil on clouds without this exception.
func (n *Node) keepsMembers(rollout provider.Effect, bit inputSet) Certainty {
	if rollout.Restart {
		return Yes
	}
	templates, _ := n.Launches()
	hasOneTemplate := len(templates) == 1 && !templates[0].resource.Repeated()
	if rollout.Spares == nil || !hasOneTemplate {
		return No
	}
	changesOtherArguments := templates[0].updateTaintExcept(rollout.Spares.Arguments).certainty(bit)
	if changesOtherArguments != No {
		return No
	}
	return n.meetsAllConditions(rollout.Spares.Needs)
}

// updatesLive returns how certain it is that members adopt a change of the input without even a
// restart. rollout.Spares.Live holds the conditions for that.
func (n *Node) updatesLive(rollout provider.Effect, bit inputSet) Certainty {
	if rollout.Spares == nil || len(rollout.Spares.Live) == 0 {
		return No
	}
	templates, complete := n.Launches()
	if len(templates) == 0 {
		return No
	}
	out := n.meetsAllConditions(rollout.Spares.Live)
	if !complete {
		out = min(out, Maybe)
	}
	for _, template := range templates {
		needsRestart := template.updateTaintExcept(rollout.Spares.Arguments).certainty(bit)
		out = min(out, ternary.Not(needsRestart))
	}
	return out
}
