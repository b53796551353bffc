package approval

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Matcher answers the gate's questions about the change of one target.
type Matcher struct {
	Ledger *Ledger
	Change *gate.Input
	// Mask replaces values that came from Secrets by the names of their variables.
	Mask func(string) string
	// Written finds the manifest of an object of Change.New. It may be nil.
	Written func(model.Reference) Written
	// MayDelete reports whether a pool that rolls may be deleted as well. It may be nil.
	MayDelete func(rollout.Rollout) bool
	// Generator gives the ApplicationSet whose approval covers an Application, or "". Both
	// are named as "Kind/namespace/name". It may be nil.
	Generator func(unit string) string
	// Supplements gives those of a unit in a target. It may be nil.
	Supplements func(target, unit string) []Supplement
	// ChartDigests gives further digests under which the approval of its unit covers a pool. It may be nil.
	ChartDigests func(pool model.Reference) []string
	Now          time.Time
	// Live is true when the base is a cluster. References may be resolved then, and the
	// cluster does not know what the repository calls it.
	Live bool
	// EnforceWindows refuses an approval whose window has not opened.
	EnforceWindows bool
}

// Written is an object before schema defaults and ignore rules. Those depend on the CRDs
// and the base at hand, which differ between CI and a hook.
type Written struct {
	// Object is nil when the snapshot has the object as it is written.
	Object *model.Object
	// Tokens identify, by field, the ciphertext or source of variables without a value.
	Tokens map[string]string
	// Hidden stands for the branches of the object's template that hidden inputs may select.
	Hidden []Supplement
}

// Pool implements gate.Approver.
func (m *Matcher) Pool(r rollout.Rollout) gate.Approval {
	if len(m.Ledger.current) == 0 {
		return gate.Approval{}
	}
	subject := m.PoolSubject(r)
	own, matched := m.match(subject)
	// The approval of a unit says nothing about the controllers.
	if matched || r.Upgrade != "" {
		return own
	}
	for _, unit := range m.deliveringUnits(r, subject) {
		if answer, matched := m.matchRendered(unit, r); matched && !m.changedOutside(unit, r, subject) {
			return answer
		}
	}
	return own
}

// matchRendered looks up the approval of a unit that was recorded where it did not render.
func (m *Matcher) matchRendered(unit string, r rollout.Rollout) (answer gate.Approval, matched bool) {
	if m.Change.UnitDigest == nil {
		return answer, false
	}
	candidates := []string{unit}
	if m.Generator != nil {
		candidates = append(candidates, m.Generator(unit))
	}

	for _, id := range candidates {
		if len(m.Ledger.current[id]) == 0 {
			continue
		}
		digests := []string{m.Change.UnitDigest(id)}
		if m.ChartDigests != nil {
			digests = append(digests, m.ChartDigests(definition(r))...)
		}

		for _, digest := range digests {
			covering := Subject{ID: id, Target: m.Change.Target, Action: Apply, inputs: digest, excerpts: noExcerpts}
			if answer, matched = m.match(m.supplemented(covering)); matched {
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

// match finds the entry that approves a subject, else explains the closest one. Matched
// tells whether any entry is about this state, whatever its window.
func (m *Matcher) match(s Subject) (answer gate.Approval, matched bool) {
	if s.Action == Apply && s.inputs == "" {
		return answer, false
	}
	if m.Live {
		s.Target = ""
	}
	for _, e := range m.Ledger.Entries(s.ID, s.Target) {
		mismatch := "the recorded approval was for an earlier change"
		if !m.Ledger.Spent(e) {
			mismatch = s.Mismatch(e, m.Live)
		}
		if mismatch == "" {
			answer, matched = m.window(e), true
		} else if !matched {
			answer = gate.Approval{Problem: mismatch}
		}
		if answer.Reason != "" {
			break
		}
	}
	return answer, matched
}

// Valid finds an entry that approves a subject now or later.
func (m *Matcher) Valid(s Subject) (Entry, bool) {
	if m.Live {
		s.Target = ""
	}
	for _, e := range m.Ledger.Entries(s.ID, s.Target) {
		if !e.Expired(m.Now) && !m.Ledger.Spent(e) && s.Mismatch(e, m.Live) == "" {
			return e, true
		}
	}
	return Entry{}, false
}

func (m *Matcher) window(e Entry) gate.Approval {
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

// deliveringUnits lists the units that deliver a pool's manifests, or did so.
func (m *Matcher) deliveringUnits(r rollout.Rollout, s Subject) []string {
	var units []string
	for _, side := range []*model.Snapshot{m.Change.New, m.Change.Base} {
		if o := get(side, definition(r)); o != nil {
			units = append(units, o.Origin.Unit)
		}
	}
	for _, o := range m.Change.Removed {
		if o.Reference() == definition(r) {
			units = append(units, o.Origin.Unit)
		}
	}
	for _, e := range s.excerpts() {
		units = append(units, e.object.Origin.Unit)
	}
	slices.Sort(units)
	return slices.Compact(units)
}

// changedOutside reports whether a manifest of another unit has a part in a rollout. The
// approval of a chart does not cover an edit of the ClusterClass that its Clusters use.
func (m *Matcher) changedOutside(unit string, r rollout.Rollout, s Subject) bool {
	return slices.ContainsFunc(s.excerpts(), func(e *excerpt) bool {
		old := get(m.Change.Base, e.object.Reference())
		if e.object.Origin.Unit == unit || old == e.object {
			return false
		}
		differs := func(path string) bool {
			return old == nil || canonical(old.Follow(path)) != canonical(e.object.Follow(path))
		}
		if len(r.Because) == 0 {
			return differs("spec") || differs("data")
		}
		// Only the causes are compared, since a live object has defaults that a manifest lacks.
		return slices.ContainsFunc(r.Because, func(c rollout.Cause) bool { return differs(c.Path) })
	})
}

func canonical(v model.Value) string {
	return v.Canonical(func(string, model.Value) bool { return false })
}
