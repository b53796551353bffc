package plan

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// pinGroup is a set of existing pools whose pinned versions are equal, both before and after the
// change. The edits that NextEdits proposes always change the pins of a whole group.
type pinGroup struct {
	names []string
	goal  pinGoal
	// currentPin is the pin after the edits so far, or zero while the pools follow the topology.
	currentPin version.Version
	// finalPin is the version that the pools must reach.
	finalPin Choice
	// firstPinStop is the index of the intermediate topology version (in editSearch.stops) at which a
	// group with the goal addPinBehind can get its final pin directly, or noIntermediateStop.
	firstPinStop int
}

// noIntermediateStop can be 0 because that index is the old topology version, never an intermediate one.
const noIntermediateStop = 0

// pinGoal is what the change does to the pin of a group.
type pinGoal int

// The examples are for a topology that goes from v1.32.0 to v1.34.0.
const (
	keepOrRaisePin pinGoal = iota // v1.31.0 -> v1.33.0
	removePin                     // v1.31.0 -> no pin
	addPinBehind                  // no pin  -> v1.33.0
	addPinAtTarget                // no pin  -> v1.34.0
)

// groupByPins groups the existing pools that have a pin before or after the change. It returns false
// if no edits can reach one of the new pins.
func groupByPins(in Input) ([]pinGroup, bool) {
	type pins struct{ before, after string }
	var groups []pinGroup
	indexByPins := map[pins]int{}
	for i := range in.Pools {
		p := &in.Pools[i]
		if p.Presence != Kept || (!p.isPinned() && !p.wasPinned()) {
			continue
		}
		key := pins{before: p.OldPin.String(), after: p.Pin.String()}
		index, seen := indexByPins[key]
		if !seen {
			group, reachable := newPinGroup(in, p)
			if !reachable {
				return nil, false
			}
			index = len(groups)
			indexByPins[key] = index
			groups = append(groups, group)
		}
		groups[index].names = append(groups[index].names, p.String())
	}
	return groups, true
}

// newPinGroup returns an empty group for pools like p. The goal is not reachable if it needs a
// downgrade, or a version that the ClusterClass does not list.
func newPinGroup(in Input, p *Pool) (group pinGroup, reachable bool) {
	if !p.isPinned() {
		group = pinGroup{goal: removePin, currentPin: p.OldPin, finalPin: Choice{Version: in.To}}
		return group, !version.Newer(p.OldPin, in.From, version.BuildTags)
	}
	group = pinGroup{currentPin: p.OldPin, finalPin: nearestAllowedPin(in, p.Pin)}
	isFinalPin := func(v version.Version) bool { return version.SameText(v, group.finalPin.Version) }
	switch {
	case len(in.ClassVersions) > 0 && !slices.ContainsFunc(in.ClassVersions, isFinalPin):
		return group, false
	case p.wasPinned():
		group.goal = keepOrRaisePin
		return group, !version.Older(group.finalPin.Version, p.OldPin, version.BuildTags)
	case isFinalPin(in.To):
		group.goal = addPinAtTarget
		return group, true
	default:
		group.goal = addPinBehind
		return group, !version.Older(p.Pin, in.From, version.BuildTags)
	}
}

func (group *pinGroup) isPinned() bool { return !group.currentPin.IsZero() }

func (group *pinGroup) isPinnedAt(c Choice) bool {
	return version.SameText(group.currentPin, c.Version)
}

// highestPinAt returns how far the pin can be raised while the topology has the given version.
func (group *pinGroup) highestPinAt(topology Choice) Choice {
	if version.Newer(group.finalPin.Version, topology.Version, version.BuildTags) {
		return topology
	}
	return group.finalPin
}

// setPin changes the group's pin, and returns the edit that does so.
func (group *pinGroup) setPin(to Choice) PinEdit {
	edit := PinEdit{Pools: group.names, From: group.currentPin, To: to}
	group.currentPin = to.Version
	return edit
}

func (group *pinGroup) unpin() PinEdit { return group.setPin(Choice{}) }

// canBePinnedOnTheWay reports whether the topology passes through the version of an added pin.
func (group *pinGroup) canBePinnedOnTheWay() bool { return group.firstPinStop != noIntermediateStop }
