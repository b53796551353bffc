package nodepool

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Route is a path through the operator's state machine that fits the evidence.
type Route struct {
	// Path has the questions asked, in order, with their answers.
	Path []Asked
	// State is where it ends.
	State State
}

// distinctRoutes returns the different routes of the possible worlds (values of the operator's unknown
// inputs), ordered by their answers. Several routes can end in the same state.
func distinctRoutes(possible []*possibleWorld) []Route {
	found := map[uint32]Route{}
	questions := Questions()
	for _, w := range possible {
		// The key has two bits for each question: 0 if it is not asked, 1 for no and 2 for yes.
		var key uint32
		secretState(&w.World, w.Decision.Outdated, func(q Question, yes bool) bool {
			bit := uint32(1)
			if yes {
				bit = 2
			}
			key |= bit << (2 * slices.Index(questions, q))
			return yes
		})
		if _, seen := found[key]; !seen {
			found[key] = Route{decide(&w.World, w.Decision.Outdated).Path, w.State}
		}
	}
	return lists.Map(slices.Sorted(maps.Keys(found)), func(key uint32) Route { return found[key] })
}

// statesByLikelihood returns all states, the most likely first. A pool whose deployed payload has
// completed is usually idle; any other is usually rolling.
func statesByLikelihood(p *Pool) []State {
	hashes := p.Hashes
	rolling := hashes.Completed.Known && hashes.deployedAhead()
	if !hashes.Deployed.Known {
		rolling = conditionsShowAnyUpdate(p)
	}

	if rolling {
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

// candidateStates lists the states of all worlds, most likely first.
func candidateStates(p *Pool, possible []*possibleWorld) []State {
	return lists.Filter(statesByLikelihood(p), func(s State) bool {
		return slices.ContainsFunc(possible, func(w *possibleWorld) bool { return w.State == s })
	})
}
