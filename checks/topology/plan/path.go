package plan

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// searchState is a node in the search for the fewest edits that reach a topology version without
// leaving a pinned pool more than three minors behind. An edit raises either the topology version or
// the pins. Both fields are indexes into editSearch.stops, the topology versions that may be set.
//
// With the stops v1.32 to v1.38, and a pool pinned at v1.31, the path is:
//
//	stop  pinsRaisedAt
//	0     notRaised     the start
//	0     0             the pin is raised to v1.32
//	3     0             the topology goes to v1.35
//	3     3             the pin is raised to v1.35
//	6     3             the topology goes to v1.38
//
// Raising pins as far as a stop allows is never worse than raising them less, so no other state matters.
type searchState struct {
	stop         int // the current topology version
	pinsRaisedAt int // the topology version when pins were last raised, or notRaised
}

const notRaised = -1

// shortestPath finds the fewest edits to the stop end, by breadth-first search.
func (s *editSearch) shortestPath(start searchState, end int) ([]searchState, bool) {
	maxMinorAfterRaiseAt := s.minorLimits()
	previous := map[searchState]searchState{start: start}
	for queue := []searchState{start}; len(queue) > 0; queue = queue[1:] {
		state := queue[0]
		if state.stop == end {
			return tracePath(previous, state), true
		}
		for _, to := range s.neighbours(state, end, maxMinorAfterRaiseAt) {
			if _, seen := previous[to]; !seen {
				previous[to] = state
				queue = append(queue, to)
			}
		}
	}
	return nil, false
}

// neighbours returns the states that one edit can reach. The farthest come first, so that of equally
// short paths the one with the earliest progress wins.
func (s *editSearch) neighbours(state searchState, end int, maxMinorAfterRaiseAt map[int]int) []searchState {
	var out []searchState
	for to := end; to > state.stop; to-- {
		if s.stops[to].Minor() <= maxMinorAfterRaiseAt[state.pinsRaisedAt] && s.canUpgradeDirectly(state.stop, to) {
			out = append(out, searchState{stop: to, pinsRaisedAt: state.pinsRaisedAt})
		}
	}
	// Raising the pins here is a move only if it allows a higher minor.
	if state.pinsRaisedAt < state.stop && maxMinorAfterRaiseAt[state.stop] > maxMinorAfterRaiseAt[state.pinsRaisedAt] {
		out = append(out, searchState{stop: state.stop, pinsRaisedAt: state.stop})
	}
	return out
}

// minorLimits returns the highest topology minor that the pins allow, for each value of pinsRaisedAt.
func (s *editSearch) minorLimits() map[int]int {
	maxMinorAfterRaiseAt := map[int]int{notRaised: s.minorLimit(notRaised)}
	for stop := range s.stops {
		maxMinorAfterRaiseAt[stop] = s.minorLimit(stop)
	}
	return maxMinorAfterRaiseAt
}

func (s *editSearch) minorLimit(pinsRaisedAt int) int {
	limit := s.in.To.Minor()
	for i := range s.groups {
		group := &s.groups[i]
		if !group.isPinned() {
			continue
		}
		pin := group.currentPin
		if pinsRaisedAt != notRaised {
			pin = group.highestPinAt(s.stops[pinsRaisedAt]).Version
		}
		limit = min(limit, pin.Minor()+version.MaxSkew)
	}
	return limit
}

func tracePath(previous map[searchState]searchState, state searchState) []searchState {
	path := []searchState{state}
	for previous[state] != state {
		state = previous[state]
		path = append(path, state)
	}
	slices.Reverse(path)
	return path
}
