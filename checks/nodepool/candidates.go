package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// candidateStates lists the states of all worlds, most likely first.
func candidateStates(p *Pool, possible []*possibleWorld) []State {
	return lists.Filter(statesByLikelihood(p), func(s State) bool {
		return slices.ContainsFunc(possible, func(w *possibleWorld) bool { return w.State == s })
	})
}

// statesByLikelihood returns all states, the most likely first. A pool is usually rolling if its
// MachineDeployment has another ignition payload than its last completed rollout, and otherwise idle.
func statesByLikelihood(p *Pool) []State {
	hashes := p.Hashes
	rolling := hashes.Completed.Known && hashes.deployedNotCompleted()
	if !hashes.Deployed.Known {
		rolling = conditionsShowAnyUpdate(p)
	}

	switch {
	case !rolling && p.MayLoseWaitingEdit(): // The upgrade to generation C changes every older pool's payload.
		return []State{
			ManagementDrift, Steady, NewRollout, CompletedDrift, ContinuedRollout, SupersededRollout, AdoptedRollout,
		}
	case rolling:
		return []State{
			NewRollout, Rolling, ContinuedRollout, SupersededRollout, WillRoll, ManagementDrift, AdoptedRollout,
			CompletedDrift, Steady, Settled,
		}
	}

	return []State{
		Steady, Settled, ManagementDrift, NewRollout, WillRoll, Rolling, CompletedDrift, ContinuedRollout,
		SupersededRollout, AdoptedRollout,
	}
}
