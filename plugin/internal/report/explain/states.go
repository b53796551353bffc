package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// stateOrder lists the states of all kinds of pools, those that need attention first.
var stateOrder = []nodepool.State{
	nodepool.Unsupported, nodepool.Undetermined, nodepool.State(pools.Blocked), nodepool.SupersededRollout, nodepool.AdoptedRollout,
	nodepool.ContinuedRollout, nodepool.CompletedDrift, nodepool.NewRollout, nodepool.WillRoll, nodepool.Rolling,
	nodepool.State(pools.RollingOut), nodepool.State(pools.Waiting), nodepool.State(pools.Paused), nodepool.State(pools.Scaling),
	nodepool.Deleting, nodepool.ManagementDrift, nodepool.Steady, nodepool.Settled,
}

// States returns the names of all states, those that need attention first.
func States() []string {
	return stateNames(stateOrder)
}

func stateNames(list []nodepool.State) []string {
	return lists.Map(list, func(s nodepool.State) string { return string(s) })
}

func stateRank(state string) int { return slices.Index(stateOrder, nodepool.State(state)) }

// StateText returns a state for text output, which says "unknown" for Undetermined.
func StateText(state string) string {
	if state == string(nodepool.Undetermined) {
		return "unknown"
	}
	return state
}

// paintState returns green for a stable state, red for an unknown or blocked one, and otherwise yellow.
func paintState(s display.Style, state nodepool.State) func(string) string {
	switch state {
	case nodepool.Steady, nodepool.Settled, nodepool.ManagementDrift:
		return s.Green
	case nodepool.Undetermined, nodepool.Unsupported, nodepool.State(pools.Blocked):
		return s.Red
	}
	return s.Yellow
}
