package approval

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// matchDeliveringUnit looks for an approval of a whole HelmRelease, Kustomization or the like (a unit) that
// covers one of its pools:
//
//	In CI           The chart cannot be fetched, so its pools are unknown. The user approves the HelmRelease.
//	In the cluster  The chart is rendered, and a pool rolls. The approval of the HelmRelease must count for it.
//
// Units are named as "Kind/namespace/name". subject is what an approval of the pool itself would cover. Its
// excerpts are the relevant fields of each manifest that shapes the pool's machines.
func (m *Matcher) matchDeliveringUnit(r rollout.Rollout, subject Subject, match matchFunc) (gate.Approval, bool) {
	for _, unit := range m.deliveringUnits(r, subject) {
		if answer, matched := m.matchCoveringUnit(unit, match); matched && !m.causedOutsideUnit(unit, r, subject) {
			return answer, true
		}
	}
	return gate.Approval{}, false
}

// matchCoveringUnit looks for an approval of the current state of a unit, or of the ApplicationSet that generates it.
func (m *Matcher) matchCoveringUnit(unit string, match matchFunc) (answer gate.Approval, matched bool) {
	if m.Change.UnitDigest == nil {
		return answer, false
	}
	candidates := []string{unit}
	if m.GeneratingSet != nil {
		candidates = append(candidates, m.GeneratingSet(unit))
	}

	for _, id := range candidates {
		if approvals := m.Ledger.current.bySubject[id]; len(approvals) == 0 {
			continue
		}
		covering := Subject{ID: id, Target: m.Change.Target, Action: Apply, unitDigest: m.Change.UnitDigest(id), excerpts: noExcerpts}
		covering = m.withSupplements(covering) // adds the inputs that are stored apart from the digest
		if answer, matched = match(covering); matched {
			return answer, true
		}
	}
	return answer, false
}

// DefiningUnits lists the unit that delivers the object which defines a pool, and then the one that
// did so before the change.
func (m *Matcher) DefiningUnits(r rollout.Rollout) []string {
	var units []string
	for _, snapshot := range []*model.Snapshot{m.Change.New, m.Change.Base} {
		if o := snapshot.Find(definitionOf(r)); o != nil {
			units = append(units, o.Origin.Unit)
		}
	}
	for _, o := range m.Change.Removed {
		if o.Reference() == definitionOf(r) {
			units = append(units, o.Origin.Unit)
		}
	}
	return units
}

// deliveringUnits lists the units that deliver a pool's manifests, or did so.
func (m *Matcher) deliveringUnits(r rollout.Rollout, s Subject) []string {
	units := m.DefiningUnits(r)
	for _, e := range s.excerpts() {
		units = append(units, e.object.Origin.Unit)
	}
	slices.Sort(units)
	return slices.Compact(units)
}

// causedOutsideUnit reports whether a manifest of another unit contributes to a rollout. For example,
// the approval of a chart does not cover an edit of the ClusterClass that its Clusters use.
func (m *Matcher) causedOutsideUnit(unit string, r rollout.Rollout, s Subject) bool {
	isOfOtherUnit := func(userData model.Reference) bool { // User data has no excerpt.
		o := m.Change.New.Find(userData)
		return o == nil || o.Origin.Unit != unit
	}
	if slices.ContainsFunc(editedUserData(r), isOfOtherUnit) {
		return true
	}
	return slices.ContainsFunc(s.excerpts(), func(e *excerpt) bool {
		return e.object.Origin.Unit != unit && m.contributesToRollout(e.object, r, s)
	})
}

// contributesToRollout reports whether the edit of one manifest is a reason why a pool needs an approval.
func (m *Matcher) contributesToRollout(o *model.Object, r rollout.Rollout, s Subject) bool {
	old := m.Change.Base.Find(o.Reference())
	switch {
	case old == o:
		return false // The manifest is the base's own, so it is not edited.
	case s.scaleDown != nil && s.scaleDown.Holder == o.Reference():
		return true // It sets the lower size.
	case s.Action == ScaleDown:
		return false // The lower size is the only cause.
	}

	differs := func(path string) bool {
		return old == nil || old.Follow(path).Canonical(nil) != o.Follow(path).Canonical(nil)
	}
	// r.Because lists the edited fields for which the pool rolls. For a NodePool, it has only the first.
	if len(r.Because) == 0 || r.Kind == model.NodePoolKind.Kind { // Its causes are incomplete.
		return differs("spec") || differs("data")
	}
	// Only the causes are compared, since a live object has defaults that a manifest lacks.
	return slices.ContainsFunc(r.Because, func(c rollout.Cause) bool { return differs(c.Path) })
}
