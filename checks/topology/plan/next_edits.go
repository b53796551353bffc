package plan

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// NextEdits splits a change that Cluster API's webhook refuses into edits that it accepts. An upgrade
// from v1.30 to v1.32, for example, may have to stop at v1.31. Each edit must roll out before the next. The
// result is nil if no sequence works, as for a downgrade. settled is false while an earlier upgrade is running.
//
// A pin is a pool's own version in the topology. If the desired pins can never be accepted, the edits lead
// to the nearest state that can:
//
//   - A pin more than three minors behind is raised as little as possible.
//   - A pin above the topology version raises that version too, after the other pools are pinned.
//
// The sequence is the shortest, except that a new pin between the old and the new topology version can
// take one extra edit. It is valid under both the pinning proposal and its draft implementation.
//
// The caller must know that the change is refused, and not for its syntax, feature gates or annotations.
func NextEdits(in Input, settled bool) []Edit {
	if in.Create {
		return createEdit(in)
	}
	s, ok := newEditSearch(in)
	if !ok {
		return nil
	}
	var out []Edit
	if deferred := s.poolsToUndefer(); len(deferred) > 0 {
		out = append(out, Edit{Release: deferred}) // removes their defer-upgrade and hold annotations
	} else if !settled {
		out = append(out, Edit{Wait: true})
	}
	edits, ok := s.shortestEdits()
	if !ok {
		return nil
	}
	return append(out, s.postponeDeferrals(edits)...)
}

// postponeDeferrals handles an upgrade in several steps. Admission refuses a new version while a
// deferred pool is behind, so the first step removes the pools' defer annotations, and the last step
// sets them.
func (s *editSearch) postponeDeferrals(edits []Edit) []Edit {
	var upgrades []*Edit
	for i := range edits {
		if !edits[i].Version.IsZero() { // The edit changes the topology's version.
			upgrades = append(upgrades, &edits[i])
		}
	}
	if len(upgrades) < 2 {
		return edits
	}

	first, last := upgrades[0], upgrades[len(upgrades)-1]
	alreadyUndeferred := s.poolsToUndefer()
	for i := range s.in.Pools {
		p := &s.in.Pools[i]
		if !p.followsTopology() {
			continue
		}
		deferredBefore, deferredAfter := p.WasBack, p.Back
		if deferredBefore && !slices.Contains(alreadyUndeferred, p.String()) {
			first.Release = append(first.Release, p.String())
		}
		if deferredAfter {
			last.deferAgain = append(last.deferAgain, p.String())
		}
	}
	return edits
}

// createEdit returns the edit that creates a cluster, with each pin moved to the nearest accepted version.
// Pools with the same pin share one PinEdit.
func createEdit(in Input) []Edit {
	edit := Edit{Create: true, Version: Choice{Version: in.To}}
	indexByPin := map[string]int{}
	for i := range in.Pools {
		p := &in.Pools[i]
		if !p.isPinned() {
			continue
		}
		to := nearestAllowedPin(in, p.Pin)
		if version.SameText(to.Version, p.Pin) {
			continue
		}
		k, seen := indexByPin[p.Pin.String()]
		if !seen {
			k = len(edit.Pins)
			indexByPin[p.Pin.String()] = k
			edit.Pins = append(edit.Pins, PinEdit{From: p.Pin, To: to})
		}
		edit.Pins[k].Pools = append(edit.Pins[k].Pools, p.String())
	}
	return []Edit{edit}
}
