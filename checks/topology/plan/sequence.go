package plan

import "slices"

// buildSequence returns the edits that upgrade a Cluster with pinned pools, or false if there are none.
// A pin is a pool's own version, and a stop is an index into s.stops, the topology versions that may be set.
// The schedule names the stops at which pins are added or removed. Between those, the topology takes the
// shortest path, and pins are raised before they fall too far behind. To go from v1.32.0 to v1.33.0 and
// remove a pin of v1.31.0 at the end:
//
//	the path to the stop  set the topology version to v1.33.0
//	at the stop           raise the pin to v1.33.0; then remove it
//
// It updates the pins in s.groups as it goes, so each schedule needs its own clone of s.
func (s *editSearch) buildSequence(schedule pinSchedule) ([]Edit, bool) {
	edits := []Edit{}
	current := searchState{stop: 0, pinsRaisedAt: notRaised}
	// The pin edits of a stop stay pending until the next path is known. That path may need other pins
	// to be raised first, and the user can do both in one edit.
	pending := stopEdits{pins: s.editPinsAtStart(schedule)}
	for _, stop := range s.requiredStops(schedule) {
		if len(pending.pins) > 0 {
			// The user edits pins here anyway, so the search may assume that they are raised at no extra cost.
			current.pinsRaisedAt = current.stop
		}
		path, ok := s.shortestPath(current, stop)
		if !ok {
			return nil, false
		}
		if current.pinsRaisedAt == current.stop { // The path starts with raised pins.
			pending.pins = append(pending.pins, s.raisePinsFor(path)...)
		}
		edits = pending.appendTo(edits)
		edits = s.appendPathEdits(edits, path)

		current = path[len(path)-1]
		pending = s.editPinsAt(stop, schedule)
	}
	pending.pins = append(pending.pins, s.setFinalPins()...)
	return pending.appendTo(edits), true
}

// stopEdits are the edits of pins while the topology stays at one version.
type stopEdits struct {
	pins []PinEdit
	// laterRemovals follow pins, because a pool must finish its last upgrade before it loses its pin.
	laterRemovals []PinEdit
}

func (e stopEdits) appendTo(edits []Edit) []Edit {
	edits = appendPinEdits(edits, e.pins)
	return appendPinEdits(edits, e.laterRemovals)
}

// editPinsAt adds and removes the pins that are scheduled for a stop.
func (s *editSearch) editPinsAt(stop int, schedule pinSchedule) stopEdits {
	added := s.addPinsAt(stop)
	if stop != schedule.unpinStop {
		return stopEdits{pins: added}
	}
	raises, removals := s.removePinsAt(stop)
	return stopEdits{pins: append(added, raises...), laterRemovals: removals}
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
	if len(pins) == 0 {
		return edits
	}
	last := len(edits) - 1
	lastEditsOnlyPins := last >= 0 && edits[last].Version.IsZero()
	canMerge := lastEditsOnlyPins && !edits[last].editsSamePools(pins)
	if !canMerge {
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
