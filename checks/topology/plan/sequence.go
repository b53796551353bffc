package plan

import "slices"

// pinSchedule says when a sequence of edits adds and removes pins. Admission accepts both only while
// the pin equals the topology version, so the topology must stop there. A stop is an index into
// editSearch.stops, the topology versions that may be set on the way.
type pinSchedule struct {
	// unpinStop is the stop at which pins are removed.
	unpinStop int
	// pinOnTheWay adds a pin when the topology reaches its version. Otherwise, the pin is added at the
	// old topology version, and raised later.
	pinOnTheWay bool
}

// shortestEdits tries every schedule, and returns the shortest sequence. In a tie, the one that removes
// pins last wins, because an unpinned pool rolls with every later version.
func (s *editSearch) shortestEdits() ([]Edit, bool) {
	var best []Edit
	found := false
	for _, schedule := range s.schedules() {
		edits, ok := s.clone().buildSequence(schedule)
		if ok && (!found || len(edits) < len(best)) {
			best, found = edits, true
		}
	}
	return best, found
}

// schedules lists the schedules to try, with the latest removal of pins first.
func (s *editSearch) schedules() []pinSchedule {
	removesPins := slices.ContainsFunc(s.groups, func(group pinGroup) bool { return group.goal == removePin })
	var out []pinSchedule
	for stop := len(s.stops) - 1; stop >= 0; stop-- {
		out = append(out, pinSchedule{unpinStop: stop}, pinSchedule{unpinStop: stop, pinOnTheWay: true})
		if !removesPins {
			break
		}
	}
	return out
}

// clone returns a search whose pins can be edited without affecting s.
func (s *editSearch) clone() *editSearch {
	out := *s
	out.groups = slices.Clone(s.groups)
	return &out
}

// buildSequence returns the edits for one schedule, and applies them to the pins in s.groups. It goes
// from each required stop to the next by the shortest path.
//
// The pin edits of a stop stay pending until the next path is known. That path may need other pins to
// be raised first, and the user can do both in one edit. Removals are kept apart, because a pool must
// finish its last upgrade before it loses its pin.
func (s *editSearch) buildSequence(schedule pinSchedule) ([]Edit, bool) {
	out := []Edit{}
	pendingPins := s.editPinsAtStart(schedule)
	var pendingRemovals []PinEdit
	current := searchState{stop: 0, pinsRaisedAt: notRaised}
	for _, stop := range s.requiredStops(schedule) {
		if len(pendingPins) > 0 {
			current.pinsRaisedAt = current.stop // raising other pins here costs no extra edit
		}
		path, ok := s.shortestPath(current, stop)
		if !ok {
			return nil, false
		}
		if current.pinsRaisedAt == current.stop {
			pendingPins = append(pendingPins, s.raisePinsFor(path)...)
		}
		out = appendPinEdits(out, pendingPins)
		out = appendPinEdits(out, pendingRemovals)
		out = s.appendPathEdits(out, path)

		current = path[len(path)-1]
		pendingPins, pendingRemovals = s.addPinsAt(stop), nil
		if stop == schedule.unpinStop {
			raises, removals := s.removePinsAt(stop)
			pendingPins, pendingRemovals = append(pendingPins, raises...), removals
		}
	}
	out = appendPinEdits(out, append(pendingPins, s.setFinalPins()...))
	return appendPinEdits(out, pendingRemovals), true
}

// requiredStops returns, in order, the stops at which pins are set or removed, and the final one.
func (s *editSearch) requiredStops(schedule pinSchedule) []int {
	out := []int{schedule.unpinStop, len(s.stops) - 1}
	for i := range s.groups {
		if schedule.pinOnTheWay && s.groups[i].firstPinStop != noIntermediateStop {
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
			out = appendPinEdits(out, s.raisePinsFor(path[i:]))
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

// editPinsAtStart removes and adds the pins that need not wait for a later topology version.
func (s *editSearch) editPinsAtStart(schedule pinSchedule) []PinEdit {
	start := s.stops[0]
	var out []PinEdit
	for i := range s.groups {
		group := &s.groups[i]
		addedLater := schedule.pinOnTheWay && group.firstPinStop != noIntermediateStop
		switch {
		case group.goal == removePin && group.isPinnedAt(start):
			out = append(out, group.unpin())
		case group.goal == addPinBehind && !addedLater:
			out = append(out, group.setPin(start))
		}
	}
	return out
}

// addPinsAt adds the pins that have waited for the topology to reach the stop.
func (s *editSearch) addPinsAt(stop int) []PinEdit {
	var out []PinEdit
	for i := range s.groups {
		group := &s.groups[i]
		if !group.isPinned() && group.firstPinStop != noIntermediateStop && group.firstPinStop == stop {
			out = append(out, group.setPin(group.finalPin))
		}
	}
	return out
}

// removePinsAt raises the unwanted pins to the version of the stop, and then removes them.
func (s *editSearch) removePinsAt(stop int) (raises, removals []PinEdit) {
	for i := range s.groups {
		group := &s.groups[i]
		if group.goal != removePin || !group.isPinned() {
			continue
		}
		if !group.isPinnedAt(s.stops[stop]) {
			raises = append(raises, group.setPin(s.stops[stop]))
		}
		removals = append(removals, group.unpin())
	}
	return raises, removals
}

func (s *editSearch) setFinalPins() []PinEdit {
	var out []PinEdit
	for i := range s.groups {
		group := &s.groups[i]
		if group.goal != removePin && !group.isPinnedAt(group.finalPin) {
			out = append(out, group.setPin(group.finalPin))
		}
	}
	return out
}
