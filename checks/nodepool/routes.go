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
		key := routeKey(w, questions)
		if _, seen := found[key]; !seen {
			found[key] = Route{Path: decide(&w.World, w.Decision.Outdated).Path, State: w.State}
		}
	}
	return lists.Map(slices.Sorted(maps.Keys(found)), func(key uint32) Route { return found[key] })
}

// routeKey runs the state machine, and packs its answers into a number, with two bits for each question.
// Many worlds share a route, and this identifies it without allocating its path.
func routeKey(w *possibleWorld, questions []Question) uint32 {
	const answeredNo, answeredYes uint32 = 1, 2 // 0 is a question that is not asked
	var key uint32
	record := func(q Question, yes bool) bool {
		answer := answeredNo
		if yes {
			answer = answeredYes
		}
		key |= answer << (2 * slices.Index(questions, q))
		return yes
	}
	secretState(&w.World, w.Decision.Outdated, record)
	return key
}
