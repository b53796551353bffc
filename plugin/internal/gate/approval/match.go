package approval

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Matcher looks up the approvals for the change of one target (management cluster). A unit is a chart,
// Kustomization or the like; one that cannot be rendered is approved as a whole.
type Matcher struct {
	Ledger *Ledger
	Change *gate.Input
	// Mask replaces values that came from Secrets by the names of their variables.
	Mask func(string) string
	// WrittenManifest returns an object of Change.New as its manifest has it. It may be nil.
	WrittenManifest func(model.Reference) Written
	// MayDelete reports whether a pool that rolls may be deleted as well. It may be nil.
	MayDelete func(rollout.Rollout) bool
	// GeneratingSet returns the ApplicationSet whose approval covers an Application, or "". Both are
	// named as "Kind/namespace/name". It may be nil.
	GeneratingSet func(unit string) string
	// Supplements returns the extra inputs of a unit that its digest omits. It may be nil.
	Supplements func(target, unit string) []Supplement
	// ChartDigests returns more digests that a unit's approval may have stored, if the pool comes from
	// a chart that was tried with one of several values files. It may be nil.
	ChartDigests func(pool model.Reference) []string
	Now          time.Time
	// Live is true when the base is a cluster. Secret references may be resolved there, and the
	// target's name in the repository is unknown.
	Live bool
	// EnforceWindows refuses an approval whose window has not opened.
	EnforceWindows bool
}

// Written is an object before schema defaults and ignore rules are applied. Those depend on the
// available CRDs and base, which differ between CI and a preflight (the gate inside Flux or Argo CD).
type Written struct {
	// Object is nil when the snapshot has the object as it is written.
	Object *model.Object
	// Tokens identify, by field, the ciphertext or source of variables without a value.
	Tokens map[string]string
	// HiddenInputs identify the branches of the object's template that unreadable values may select.
	HiddenInputs []Supplement
}

// Pool implements gate.Approver. It looks for an approval of the pool, and then of a unit that delivers it.
func (m *Matcher) Pool(r rollout.Rollout) gate.Approval {
	if len(m.Ledger.current) == 0 {
		return gate.Approval{}
	}
	subject := m.PoolSubject(r)
	poolApproval, matched := m.match(subject)
	// The approval of a unit does not cover a controller upgrade.
	if matched || r.Upgrade != "" {
		return poolApproval
	}
	for _, unit := range m.deliveringUnits(r, subject) {
		if answer, matched := m.matchCoveringUnit(unit, r); matched && !m.causedOutsideUnit(unit, r, subject) {
			return answer
		}
	}
	return poolApproval
}

// matchCoveringUnit looks for an approval of the pool's whole unit. Users record one where the unit
// cannot be rendered, as in CI, and it must still count where the unit's pools are visible.
func (m *Matcher) matchCoveringUnit(unit string, r rollout.Rollout) (answer gate.Approval, matched bool) {
	if m.Change.UnitDigest == nil {
		return answer, false
	}
	candidates := []string{unit}
	if m.GeneratingSet != nil {
		candidates = append(candidates, m.GeneratingSet(unit))
	}

	for _, id := range candidates {
		if len(m.Ledger.current[id]) == 0 {
			continue
		}
		digests := []string{m.Change.UnitDigest(id)}
		if m.ChartDigests != nil {
			digests = append(digests, m.ChartDigests(definitionOf(r))...)
		}

		for _, digest := range digests {
			covering := Subject{ID: id, Target: m.Change.Target, Action: Apply, inputsDigest: digest, excerpts: noExcerpts}
			if answer, matched = m.match(m.withSupplements(covering)); matched {
				return answer, true
			}
		}
	}
	return answer, false
}

// Unit implements gate.Approver.
func (m *Matcher) Unit(u gate.Unit) gate.Approval {
	answer, _ := m.match(m.UnitSubject(u))
	return answer
}

// match looks up a subject in the ledger. It has these results:
//
//	                                            matched  answer
//	A valid entry is for this state.            true     has the user's Reason
//	One is for this state, but not valid now.   true     has a Problem that names its time window
//	All are used up, or for another state.      false    has a Problem that says so of the last
//	There is no entry.                          false    is empty
func (m *Matcher) match(s Subject) (answer gate.Approval, matched bool) {
	if s.Action == Apply && s.inputsDigest == "" {
		return answer, false
	}
	if m.Live {
		s.Target = ""
	}
	for _, e := range m.Ledger.Entries(s.ID, s.Target) {
		mismatch := "the recorded approval was for an earlier change"
		if !m.Ledger.IsUsedUp(e) {
			mismatch = s.Mismatch(e, m.Live)
		}
		if mismatch == "" {
			answer, matched = m.checkWindow(e), true
		} else if !matched {
			answer = gate.Approval{Problem: mismatch}
		}
		if answer.Reason != "" { // only a valid approval has a reason
			break
		}
	}
	return answer, matched
}

// ValidEntry finds an entry that approves a subject now or later.
func (m *Matcher) ValidEntry(s Subject) (Entry, bool) {
	if m.Live {
		s.Target = ""
	}
	for _, e := range m.Ledger.Entries(s.ID, s.Target) {
		if !e.Expired(m.Now) && !m.Ledger.IsUsedUp(e) && s.Mismatch(e, m.Live) == "" {
			return e, true
		}
	}
	return Entry{}, false
}

func (m *Matcher) checkWindow(e Entry) gate.Approval {
	switch {
	case e.Expired(m.Now):
		return gate.Approval{Problem: "the approval expired at " + e.Until.UTC().Format(time.RFC3339)}
	case !m.Now.Before(e.NotBefore):
		return gate.Approval{Reason: e.Reason}
	case m.EnforceWindows:
		return gate.Approval{Problem: "the approval window opens at " + e.NotBefore.UTC().Format(time.RFC3339), Opens: e.NotBefore}
	}
	return gate.Approval{Reason: e.Reason, Opens: e.NotBefore}
}

// DefiningUnits lists the unit that delivers the object which defines a pool, and then the one that
// did so before the change.
func (m *Matcher) DefiningUnits(r rollout.Rollout) []string {
	var units []string
	for _, side := range []*model.Snapshot{m.Change.New, m.Change.Base} {
		if o := getObject(side, definitionOf(r)); o != nil {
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
	return slices.ContainsFunc(s.excerpts(), func(e *excerpt) bool {
		return e.object.Origin.Unit != unit && m.contributesToRollout(e.object, r, s)
	})
}

// contributesToRollout reports whether the edit of one manifest is a reason why a pool needs an approval.
func (m *Matcher) contributesToRollout(o *model.Object, r rollout.Rollout, s Subject) bool {
	old := getObject(m.Change.Base, o.Reference())
	switch {
	case old == o:
		return false
	case s.scaleDown != nil && s.scaleDown.Holder == o.Reference():
		return true // It sets the lower size.
	case s.Action == ScaleDown:
		return false // The lower size is the only cause.
	}

	differs := func(path string) bool {
		return old == nil || canonical(old.Follow(path)) != canonical(o.Follow(path))
	}
	// The list of causes has only the first of the reasons for which a NodePool rolls.
	if len(r.Because) == 0 || r.Kind == manifest.NodePool.Kind {
		return differs("spec") || differs("data")
	}
	// Only the causes are compared, since a live object has defaults that a manifest lacks.
	return slices.ContainsFunc(r.Because, func(c rollout.Cause) bool { return differs(c.Path) })
}

func canonical(v model.Value) string {
	return v.Canonical(func(string, model.Value) bool { return false })
}
