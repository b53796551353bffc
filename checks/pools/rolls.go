package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Rolls returns whether machines are being replaced or need to be, even if the rollout is blocked.
func (p *Pool) Rolls() nodepool.Answer {
	states := p.Candidates
	if len(states) == 0 {
		states = []State{p.State}
	}

	rolling := len(lists.Filter(states, p.rollsIn))

	switch {
	case p.Rollout.Active == nodepool.Yes, rolling == len(states):
		return nodepool.Yes
	case p.State == Undetermined && rolling > 0:
		return nodepool.Unknown
	case p.State != Deleting && p.Rollout.Active == nodepool.Unknown:
		return nodepool.Unknown
	}
	return nodepool.No
}

// rollsIn reports whether the pool has machines to replace if it is in this state.
func (p *Pool) rollsIn(s State) bool {
	switch s {
	case WillRoll, RollingOut, Waiting:
		return true
	case Blocked, Paused:
		return len(p.Why) > 0
	}
	return false
}
