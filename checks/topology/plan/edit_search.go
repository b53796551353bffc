package plan

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// editSearch is the state of NextEdits' search for a sequence of edits that admission accepts. The
// edits raise the topology version from in.From to in.To, and move each pin (a pool's own version)
// along. A first pin is one on a pool that had none. Admission accepts it only at the version that the
// pool runs, so the topology must stop at that version. A Choice is an exact version, or any patch of a minor.
type editSearch struct {
	in Input
	// stops are the topology versions that an edit may set, from the current one to the final one.
	stops  []Choice
	groups []pinGroup
}

// pinGroup is a set of existing pools with the same old and new pin.
type pinGroup struct {
	names []string
	// currentPin is the current pin, or zero if the pools follow the topology.
	currentPin version.Version
	// finalPin is the pin to reach. If unpinAtEnd is true, the pin is then removed.
	finalPin   Choice
	unpinAtEnd bool
	// pinAtEnd is true for a first pin that equals the final topology version.
	pinAtEnd bool
	// firstPinStop is the index of the stop whose version equals a first pin, or 0.
	firstPinStop int
}

// maxMinors limits the search. Real upgrades cross a few minors, but a typo can ask for millions.
const maxMinors = 50

// newEditSearch returns false if no sequence of edits can reach the desired state.
func newEditSearch(in Input) (*editSearch, bool) {
	in = raiseTargetToPins(in)
	if in.To.Minor()-in.From.Minor() > maxMinors {
		return nil, false
	}
	if version.Older(in.To, in.From, version.BuildTags) || !version.SameMajor(in.To, in.From) {
		return nil, false
	}

	in.ControlPlane = in.From
	if _, err := controlPlaneSteps(allowSkippingMinors(in)); errors.Is(err, ErrUnplannable) {
		return nil, false
	}

	s := &editSearch{in: in}
	if !s.groupPools() {
		return nil, false
	}
	s.stops = possibleStops(in)
	s.assignFirstPinStops()
	return s, true
}

// groupPools builds the groups, and reports whether every pool's new pin can be reached.
func (s *editSearch) groupPools() bool {
	indexByPins := map[[2]string]int{}
	for i := range s.in.Pools {
		p := &s.in.Pools[i]
		if p.Presence != Kept || (!p.isPinned() && p.OldPin.IsZero()) { // the pool is added or removed, or never has a pin
			continue
		}
		key := [2]string{p.OldPin.String(), p.Pin.String()}
		k, seen := indexByPins[key]
		if !seen {
			group, ok := newPinGroup(s.in, p)
			if !ok {
				return false
			}
			k = len(s.groups)
			indexByPins[key] = k
			s.groups = append(s.groups, group)
		}
		s.groups[k].names = append(s.groups[k].names, p.String())
	}
	return true
}

// raiseTargetToPins raises the target version to the highest pin above it. The unpinned pools are then
// pinned to the requested version, so that they do not upgrade further.
func raiseTargetToPins(in Input) Input {
	to := highestRequestedVersion(in)
	if version.SameText(to, in.To) {
		return in
	}
	in.Pools = slices.Clone(in.Pools)
	for i := range in.Pools {
		if p := &in.Pools[i]; p.followsTopology() {
			p.Pin = in.To
		}
	}
	in.To = to
	return in
}

func highestRequestedVersion(in Input) version.Version {
	to := in.To
	for i := range in.Pools {
		p := &in.Pools[i]
		if p.Presence != Removed && p.isPinned() && version.Newer(p.Pin, to, version.BuildTags) {
			to = p.Pin
		}
	}
	return to
}

// allowSkippingMinors makes controlPlaneSteps accept several minors at once, by treating a class
// without versions as unknown. The stops divide such an upgrade into single minors later.
func allowSkippingMinors(in Input) Input {
	if len(in.ClassVersions) == 0 {
		in.ClassKnown = false
	}
	return in
}

// newPinGroup returns the group for a pool, and whether its new pin can be reached without a downgrade.
func newPinGroup(in Input, p *Pool) (pinGroup, bool) {
	group := pinGroup{currentPin: p.OldPin}
	if !p.isPinned() {
		group.finalPin = Choice{Version: in.To}
		group.unpinAtEnd = true
		return group, !version.Newer(p.OldPin, in.From, version.BuildTags)
	}

	group.finalPin = nearestAllowedPin(in, p.Pin)
	if len(in.ClassVersions) > 0 && !slices.ContainsFunc(in.ClassVersions, func(v version.Version) bool { return version.SameText(v, group.finalPin.Version) }) {
		return group, false
	}

	if p.OldPin.IsZero() {
		group.pinAtEnd = version.SameText(group.finalPin.Version, in.To)
		return group, group.pinAtEnd || !version.Older(p.Pin, in.From, version.BuildTags)
	}
	return group, !version.Older(group.finalPin.Version, p.OldPin, version.BuildTags)
}

// possibleStops returns the current version, one version of each minor in between, and the final
// version. It skips minors that the class does not list.
func possibleStops(in Input) []Choice {
	out := []Choice{{Version: in.From}}
	if version.SameNormalForm(in.From, in.To) {
		return out
	}
	for minor := in.From.Minor() + 1; minor < in.To.Minor(); minor++ {
		if c, ok := stopForMinor(in, minor); ok {
			out = append(out, c)
		}
	}
	return append(out, Choice{Version: in.To})
}

// stopForMinor returns the newest version that the class lists for a minor, or any patch if it lists no
// versions.
func stopForMinor(in Input, minor int) (Choice, bool) {
	if len(in.ClassVersions) == 0 {
		return anyPatch(in.To, minor), true
	}
	var newest version.Version
	for _, v := range in.ClassVersions {
		if v.Minor() == minor && (newest.IsZero() || !version.Older(v, newest, version.BuildTags)) {
			newest = v
		}
	}
	return Choice{Version: newest}, !newest.IsZero()
}

// assignFirstPinStops finds the stop at which each first pin can be set. The stop of the pin's minor
// takes the pin's exact version, unless another pin has claimed it.
func (s *editSearch) assignFirstPinStops() {
	taken := map[int]bool{}
	for i := range s.groups {
		group := &s.groups[i]
		if !group.currentPin.IsZero() || group.unpinAtEnd || group.pinAtEnd {
			continue
		}
		for j := 1; j < len(s.stops)-1; j++ {
			if s.stops[j].Minor() == group.finalPin.Minor() && !taken[j] {
				s.stops[j] = Choice{Version: group.finalPin.Version}
				taken[j] = true
			}
			if version.SameText(s.stops[j].Version, group.finalPin.Version) {
				group.firstPinStop = j
			}
		}
	}
}

// poolsToUndefer names the pools whose defer or hold annotations must be removed first: those that are
// behind, which keep the cluster from being stable, and those that get a pin, which excludes them.
func (s *editSearch) poolsToUndefer() []string {
	var out []string
	for i := range s.in.Pools {
		p := &s.in.Pools[i]
		if p.Presence != Kept || !p.OldPin.IsZero() || !p.WasBack { // WasBack: it was deferred before the change
			continue
		}
		if p.isPinned() || !version.SameNormalForm(p.Running, s.in.From) {
			out = append(out, p.String())
		}
	}
	return out
}

// canUpgradeDirectly reports whether one edit can go from one stop to a later one. That is limited to
// one minor, unless the class lists versions or an extension plans the upgrade.
func (s *editSearch) canUpgradeDirectly(from, to int) bool {
	if len(s.in.ClassVersions) > 0 || s.in.Extension {
		return true
	}
	return s.stops[to].Minor() <= s.stops[from].Minor()+1
}

// pinRaisedTo returns the group's pin after raising it as far as a stop allows.
func (group *pinGroup) pinRaisedTo(stop Choice) Choice {
	switch {
	case group.currentPin.IsZero():
		return Choice{Version: group.currentPin}
	case version.Newer(group.finalPin.Version, stop.Version, version.BuildTags):
		return stop
	}
	return group.finalPin
}
