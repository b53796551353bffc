package plan

import "slices"

// pinSchedule says when an upgrade in several edits adds and removes the pinned versions of pools.
// Admission accepts both only while the pin equals the topology version. If the topology goes from
// v1.32.0 to v1.34.0, and md-0 is to be pinned at v1.33.0, there are two ways:
//
//	on the way    upgrade to v1.33.0; pin md-0 there; upgrade to v1.34.0
//	at the start  pin md-0 at v1.32.0; upgrade to v1.34.0; raise the pin to v1.33.0
//
// A stop is an index into editSearch.stops, the topology versions that may be set: here 0 is v1.32.0,
// and 2 is v1.34.0. Pools with the same pins are edited together, as one of editSearch.groups.
type pinSchedule struct {
	// unpinStop is the stop at which pins are removed.
	unpinStop int
	// pinOnTheWay selects the first of the two ways.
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

// requiredStops returns, in order, the stops at which pins are set or removed, and the final one.
func (s *editSearch) requiredStops(schedule pinSchedule) []int {
	out := []int{schedule.unpinStop, len(s.stops) - 1}
	for i := range s.groups {
		if schedule.pinOnTheWay && s.groups[i].canBePinnedOnTheWay() {
			out = append(out, s.groups[i].firstPinStop)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// clone returns a search whose pins can be edited without affecting s.
func (s *editSearch) clone() *editSearch {
	out := *s
	out.groups = slices.Clone(s.groups)
	return &out
}

// editPinsAtStart removes and adds the pins that need not wait for a later topology version.
func (s *editSearch) editPinsAtStart(schedule pinSchedule) []PinEdit {
	start := s.stops[0]
	var out []PinEdit
	for i := range s.groups {
		group := &s.groups[i]
		addedLater := schedule.pinOnTheWay && group.canBePinnedOnTheWay()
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
		if !group.isPinned() && group.canBePinnedOnTheWay() && group.firstPinStop == stop {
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
