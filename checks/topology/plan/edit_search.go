package plan

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// editSearch divides a refused change into edits that admission accepts. The edits raise the topology
// version from in.From to in.To, and move the pinned pools along. Admission requires that:
//
//   - a pin is never above the topology version, nor more than three minors below it;
//   - a pin is added or removed only while it equals the topology version.
//
// For example, from v1.32.0 to v1.38.0, with a pool pinned at v1.31.0 and a class that lists every minor:
//
//  1. Raise the pin to v1.32.0.
//  2. Set the topology version to v1.35.0.
//  3. Raise the pin to v1.35.0.
//  4. Set the topology version to v1.38.0.
type editSearch struct {
	in Input
	// stops are the topology versions that an edit may set, from the current one to the final one.
	stops  []Choice
	groups []pinGroup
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

	groups, reachable := groupByPins(in)
	if !reachable {
		return nil, false
	}
	s := &editSearch{in: in, stops: possibleStops(in), groups: groups}
	s.assignFirstPinStops()
	return s, true
}

// raiseTargetToPins handles a pin above the topology version. If a Cluster at v1.32.0 pins md-0 to
// v1.33.0, the user wants to upgrade only md-0. That needs the topology version v1.33.0, so the
// unpinned pools get a pin at v1.32.0 to stay where they are.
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

// assignFirstPinStops makes the topology pass through the version of each added pin, so that the pin
// can be set there. For a new pin v1.33.2, the stop v1.33.x becomes v1.33.2. A minor has only one stop,
// so the first group decides its patch.
func (s *editSearch) assignFirstPinStops() {
	taken := map[int]bool{}
	for i := range s.groups {
		group := &s.groups[i]
		if group.goal != addPinBehind {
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

// poolsToUndefer names the pools whose defer or hold annotations must be removed first. A deferred pool
// that is behind keeps the cluster from being stable, and admission refuses a pin beside such an annotation.
func (s *editSearch) poolsToUndefer() []string {
	var out []string
	for i := range s.in.Pools {
		p := &s.in.Pools[i]
		if !p.wasDeferred() {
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
