package flow

import (
	"slices"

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
	changesOtherArguments := templates[0].appliedTaintExcept(rollout.Spares.Arguments).certainty(bit)
	if changesOtherArguments != No {
		return No
	}
	return MeetsAll(rollout.Spares.Needs, n.Meets)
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
	out := MeetsAll(rollout.Spares.Live, n.Meets)
	if !complete {
		out = min(out, Maybe)
	}
	for _, template := range templates {
		needsRestart := template.appliedTaintExcept(rollout.Spares.Arguments).certainty(bit)
		out = min(out, Not(needsRestart))
	}
	return out
}

// appliedTaintExcept returns the inputs that change any other argument than those in except. An argument
// in ignore_changes counts if the same input replaces the resource, which then gets its current value.
func (n *Node) appliedTaintExcept(except []string) Taint {
	t := n.updateTaintExcept(except)
	for _, name := range n.Arguments() {
		if !slices.Contains(except, name) {
			t = join(t, intersect(n.Replacement(), n.Written(name)))
		}
	}
	return t
}
