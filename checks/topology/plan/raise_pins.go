package plan

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"

// raisePinsFor raises pins at the start of path: those that would fall too far behind before the next
// raise, and those that can reach their final version. Raising others would cause needless rollouts.
func (s *editSearch) raisePinsFor(path []searchState) []PinEdit {
	topology := s.stops[path[0].stop]
	highestMinor := s.highestMinorBeforeNextRaise(path)
	var out []PinEdit
	for i := range s.groups {
		group := &s.groups[i]
		to := group.highestPinAt(topology)
		if !group.isPinned() || group.isPinnedAt(to) {
			continue
		}
		reachesFinal := version.SameText(to.Version, group.finalPin.Version)
		fallsTooFarBehind := highestMinor-group.currentPin.Minor() > version.MaxSkew
		if reachesFinal || fallsTooFarBehind {
			out = append(out, group.setPin(to))
		}
	}
	return out
}

// highestMinorBeforeNextRaise returns how far path upgrades the topology before it raises pins again,
// or 0 if it does not upgrade it.
func (s *editSearch) highestMinorBeforeNextRaise(path []searchState) int {
	highest := 0
	for _, state := range path[1:] {
		if state.pinsRaisedAt != path[0].pinsRaisedAt {
			break
		}
		highest = s.stops[state.stop].Minor()
	}
	return highest
}
