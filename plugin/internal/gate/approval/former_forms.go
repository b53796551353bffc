package approval

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// PoolInFormerForms is like Pool, but also accepts what earlier releases stored for the same verdict: another
// name of its controller upgrade, another size, or another digest of its chart. It returns the zero value if
// they stored nothing else.
func (m *Matcher) PoolInFormerForms(r rollout.Rollout) gate.Approval {
	var chartDigests []string
	if m.ChartDigests != nil {
		chartDigests = m.ChartDigests(definitionOf(r))
	}
	if len(chartDigests) == 0 && len(m.formerSubjects(m.PoolSubject(r))) == 0 {
		return gate.Approval{}
	}

	return m.findPool(r, func(s Subject) (gate.Approval, bool) {
		current, matched := m.match(s)
		if matched {
			return current, true
		}
		for _, former := range m.formerSubjects(s) {
			if answer, matched := m.Unmarked().match(former); matched {
				return answer, true
			}
		}
		if s.Action == Apply { // The subject is a unit.
			for _, s.unitDigest = range chartDigests {
				if answer, matched := m.match(s); matched {
					return answer, true
				}
			}
		}
		return current, false
	})
}

// formerSubjects lists what releases up to v0.12.0 may have asked the user to approve in place of a pool's subject.
func (m *Matcher) formerSubjects(s Subject) []Subject {
	var renamed []Subject
	if s.upgrade != "" && m.FormerUpgrade != nil {
		former := s
		former.upgrade = m.FormerUpgrade(s.upgrade)
		renamed = append(renamed, former)
	}
	resized := lists.FilterMap(append([]Subject{s}, renamed...), Subject.withFormerScaleDown)
	return append(resized, renamed...)
}

// withFormerScaleDown returns the subject that releases up to v0.12.0 asked the user to approve, if that was
// another. For a pool that rolls and gets a lower autoscaling maximum, they reported only the rollout.
func (s Subject) withFormerScaleDown() (former Subject, differs bool) {
	switch {
	case s.scaleDown == nil || s.scaleDown.Former == nil:
		return s, false
	case s.scaleDown.Former.Reported:
		s.scaleDown = &poolspec.ScaleDown{To: &s.scaleDown.Former.To}
	case s.Action == ScaleDown:
		return s, false // They asked for no approval, so any entry of theirs is for another change.
	default:
		s.scaleDown = nil
	}
	return s, true
}
