package plan

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// NextEdits tells a user how to make a change that Cluster API's admission webhook refuses as a whole,
// such as an upgrade that leaves a pool's pinned version more than three minors behind. It returns the
// shortest sequence of accepted edits, each of which must roll out before the next. Pinning a pool
// between the old and the new topology version can take one extra edit. settled is false while an
// earlier upgrade is still running.
//
// If the desired state is itself refused, the edits lead to the nearest accepted one. A pin that would
// be too far behind is raised as little as possible. A pin above the topology version raises that
// version too, after the other pools are pinned. The result is nil if there is no such sequence, as for
// a downgrade. NextEdits does not check whether the change is accepted as it is.
//
// It follows the pinning proposal's rules, which the draft implementation accepts too. Errors about
// syntax, feature gates and annotations must be fixed first.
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
		out = append(out, Edit{Release: deferred})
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
	var steps []*Edit
	for i := range edits {
		if !edits[i].Version.IsZero() {
			steps = append(steps, &edits[i])
		}
	}
	if len(steps) < 2 {
		return edits
	}

	first, last := steps[0], steps[len(steps)-1]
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
