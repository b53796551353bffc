package plan

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// This file searches for the shortest sequence of edits that reaches a topology version without leaving
// a pinned pool (one with its own version) more than three minors behind. s.stops are the topology
// versions that may be set on the way, and a stop is an index into them. s.groups are the pools,
// grouped by their old and new pin. Each edit either moves the topology to a later stop or changes
// pins. A first pin is one on a pool that had none. A pin can be set or removed only at the topology's
// version.
//
// For example, from v1.30 to v1.35 with a pool pinned at v1.30: go to v1.33, raise the pin, go to v1.35.

// A searchState is the current stop, and the stop at which pins were last raised, or -1. Raising pins
// as far as a stop allows is never worse than raising them less, so no other state matters.
type searchState struct{ stop, pinsRaisedAt int }

// shortestEdits builds a sequence for each stop at which pins could be removed, and returns the
// shortest. In a tie, the latest removal wins, because an unpinned pool rolls with every later version.
// First pins are set at the start, or when the topology reaches their version if that is shorter.
func (s *editSearch) shortestEdits() ([]Edit, bool) {
	var best []Edit
	for unpinStop := len(s.stops) - 1; unpinStop >= 0; unpinStop-- {
		for _, pinOnTheWay := range []bool{false, true} {
			edits, ok := s.clone().buildSequence(unpinStop, pinOnTheWay)
			if ok && (best == nil || len(edits) < len(best)) {
				best = edits
			}
		}
		if !slices.ContainsFunc(s.groups, func(group pinGroup) bool { return group.unpinAtEnd }) {
			break // no pin is removed, so unpinStop makes no difference
		}
	}
	return best, best != nil
}

func (s *editSearch) clone() *editSearch {
	out := *s
	out.groups = slices.Clone(s.groups)
	return &out
}

// buildSequence returns the edits that visit each required stop, and remove pins at unpinStop. If
// pinOnTheWay is true, a first pin is set when the topology reaches its version. The pin edits of a
// stop (pins, unpins) are added in the next iteration, so that raises for the next path can join them.
func (s *editSearch) buildSequence(unpinStop int, pinOnTheWay bool) ([]Edit, bool) {
	out := []Edit{}
	pins := s.initialPinEdits(pinOnTheWay)
	var unpins []PinEdit
	current := searchState{stop: 0, pinsRaisedAt: -1}
	for _, stop := range s.requiredStops(unpinStop, pinOnTheWay) {
		if len(pins) > 0 {
			current.pinsRaisedAt = current.stop // other pins can be raised in the same edit
		}
		path, ok := s.shortestPath(current, stop)
		if !ok {
			return nil, false
		}
		if current.pinsRaisedAt == current.stop {
			pins = append(pins, s.raisePins(path, 0)...)
		}
		out = appendPinEdits(appendPinEdits(out, pins), unpins)
		out = s.appendPathEdits(out, path)
		current = path[len(path)-1]

		pins = s.setFirstPins(stop)
		unpins = nil
		if stop == unpinStop {
			pins = append(pins, s.raiseBeforeUnpin(unpinStop)...)
			unpins = s.removePins()
		}
	}

	pins = append(pins, s.setFinalPins()...)
	return appendPinEdits(appendPinEdits(out, pins), unpins), true
}

// requiredStops returns, in order, the stops at which pins are set or removed, and the final one.
func (s *editSearch) requiredStops(unpinStop int, pinOnTheWay bool) []int {
	out := []int{unpinStop, len(s.stops) - 1}
	for i := range s.groups {
		if pinOnTheWay && s.groups[i].firstPinStop > 0 {
			out = append(out, s.groups[i].firstPinStop)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// appendPathEdits adds an edit for each move in path: a new topology version, or raised pins.
func (s *editSearch) appendPathEdits(out []Edit, path []searchState) []Edit {
	for i := 1; i < len(path); i++ {
		if path[i].stop != path[i-1].stop {
			out = append(out, Edit{Version: s.stops[path[i].stop]})
		} else {
			out = appendPinEdits(out, s.raisePins(path, i))
		}
	}
	return out
}

// appendPinEdits merges pins into the last edit if that changes only other pins, and else adds an edit.
func appendPinEdits(edits []Edit, pins []PinEdit) []Edit {
	last := len(edits) - 1
	switch {
	case len(pins) == 0:
		return edits
	case last < 0, !edits[last].Version.IsZero(), edits[last].editsSamePools(pins):
		return append(edits, Edit{Pins: pins})
	}
	edits[last].Pins = append(edits[last].Pins, pins...)
	return edits
}

func (e Edit) editsSamePools(pins []PinEdit) bool {
	touched := make(map[string]bool, len(e.Pins))
	for _, p := range e.Pins {
		touched[p.Pools[0]] = true // the first pool identifies its group
	}
	return slices.ContainsFunc(pins, func(p PinEdit) bool { return touched[p.Pools[0]] })
}

// editPins calls choosePin for each group of pools, and applies the new pin if it returns true.
func (s *editSearch) editPins(choosePin func(group *pinGroup) (Choice, bool)) []PinEdit {
	var out []PinEdit
	for i := range s.groups {
		if choice, edit := choosePin(&s.groups[i]); edit {
			out = append(out, s.groups[i].setPin(choice))
		}
	}
	return out
}

// initialPinEdits returns the edits at the current version. It removes pins that equal it, and sets the
// first pins that do not wait for a later stop.
func (s *editSearch) initialPinEdits(pinOnTheWay bool) []PinEdit {
	from := s.stops[0]
	return s.editPins(func(group *pinGroup) (Choice, bool) {
		if group.unpinAtEnd {
			return Choice{}, version.SameText(group.currentPin, from.Version)
		}
		waitsForLaterStop := group.pinAtEnd || pinOnTheWay && group.firstPinStop > 0
		return from, group.currentPin.IsZero() && !waitsForLaterStop
	})
}

// setFirstPins sets the first pins whose version is that of the stop.
func (s *editSearch) setFirstPins(stop int) []PinEdit {
	return s.editPins(func(group *pinGroup) (Choice, bool) {
		return group.finalPin, group.currentPin.IsZero() && group.firstPinStop > 0 && group.firstPinStop == stop
	})
}

// raiseBeforeUnpin raises the pins that will be removed to the stop's version.
func (s *editSearch) raiseBeforeUnpin(unpinStop int) []PinEdit {
	return s.editPins(func(group *pinGroup) (Choice, bool) {
		return s.stops[unpinStop], group.unpinAtEnd && !group.currentPin.IsZero() && !version.SameText(group.currentPin, s.stops[unpinStop].Version)
	})
}

// setPin changes the group's pin. The zero Choice removes it.
func (group *pinGroup) setPin(to Choice) PinEdit {
	edit := PinEdit{Pools: group.names, From: group.currentPin, To: to}
	group.currentPin = to.Version
	return edit
}

// shortestPath finds the fewest edits to the stop end, by breadth-first search.
func (s *editSearch) shortestPath(start searchState, end int) ([]searchState, bool) {
	limits := s.minorLimits()
	previous := map[searchState]searchState{start: start}
	for queue := []searchState{start}; len(queue) > 0; queue = queue[1:] {
		state := queue[0]
		if state.stop == end {
			return tracePath(previous, state), true
		}
		for _, to := range s.neighbours(state, end, limits) {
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
func (s *editSearch) neighbours(state searchState, end int, limits []int) []searchState {
	var out []searchState
	for to := end; to > state.stop; to-- {
		if s.stops[to].Minor() <= limits[state.pinsRaisedAt+1] && s.canUpgradeDirectly(state.stop, to) {
			out = append(out, searchState{to, state.pinsRaisedAt})
		}
	}
	// Raising the pins here is a move only if it allows a higher minor.
	if state.pinsRaisedAt < state.stop && limits[state.stop+1] > limits[state.pinsRaisedAt+1] {
		out = append(out, searchState{state.stop, state.stop})
	}
	return out
}

// minorLimits returns the highest topology minor that the pins allow: at index 0 for the current pins,
// and at i+1 after raising them at stop i.
func (s *editSearch) minorLimits() []int {
	limits := make([]int, len(s.stops)+1)
	for i := range limits {
		limits[i] = s.in.To.Minor()
		for j := range s.groups {
			group := &s.groups[j]
			if group.currentPin.IsZero() {
				continue
			}
			pin := group.currentPin
			if i > 0 {
				pin = group.pinRaisedTo(s.stops[i-1]).Version
			}
			limits[i] = min(limits[i], pin.Minor()+version.MaxSkew)
		}
	}
	return limits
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

// raisePins raises, at path[i], the pins that would fall too far behind before the next raise, and
// those that can reach their final version. Raising others would cause needless rollouts.
func (s *editSearch) raisePins(path []searchState, i int) []PinEdit {
	stop := s.stops[path[i].stop]
	highestMinor := 0
	for _, state := range path[i+1:] {
		if state.pinsRaisedAt != path[i].pinsRaisedAt {
			break
		}
		highestMinor = s.stops[state.stop].Minor()
	}
	return s.editPins(func(group *pinGroup) (Choice, bool) {
		to := group.pinRaisedTo(stop)
		reachesFinal := version.SameText(to.Version, group.finalPin.Version)
		fallsTooFarBehind := highestMinor-group.currentPin.Minor() > version.MaxSkew
		changesPin := !group.currentPin.IsZero() && !version.SameText(to.Version, group.currentPin)
		return to, changesPin && (reachesFinal || fallsTooFarBehind)
	})
}

func (s *editSearch) setFinalPins() []PinEdit {
	return s.editPins(func(group *pinGroup) (Choice, bool) {
		return group.finalPin, !group.unpinAtEnd && !version.SameText(group.currentPin, group.finalPin.Version)
	})
}

func (s *editSearch) removePins() []PinEdit {
	return s.editPins(func(group *pinGroup) (Choice, bool) { return Choice{}, group.unpinAtEnd && !group.currentPin.IsZero() })
}
