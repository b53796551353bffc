package nodepool

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Route is one way through the state machine that the evidence admits.
type Route struct {
	// Path has the questions asked, in order, with their answers.
	Path []Asked
	// State is where it ends.
	State State
}

// routes lists the different ways that the worlds take, in the order of their
// answers. A pool whose state is certain can still have several.
func routes(possible []*possibility) []Route {
	found := map[uint32]Route{}
	questions := Questions()
	for _, w := range possible {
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

// likelihood orders candidates: a pool whose deployed payload has completed is
// most often quiet, one whose deployed payload has not is most often rolling.
func likelihood(p *Pool) []State {
	h := p.Hashes
	rolling := h.Completed.Known && h.deployedAhead()
	if !h.Deployed.Known {
		rolling = updateRuns(p)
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

// candidates lists the states of all worlds, most likely first.
func candidates(p *Pool, possible []*possibility) []State {
	return lists.Filter(likelihood(p), func(s State) bool {
		return slices.ContainsFunc(possible, func(w *possibility) bool { return w.State == s })
	})
}
