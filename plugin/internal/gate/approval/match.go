package approval

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Matcher finds the stored approval for each pool that a change rolls in one management cluster. It also
// finds those for units, such as a HelmRelease, which users approve as a whole if CI cannot render them.
type Matcher struct {
	Ledger *Ledger
	Change *gate.Input
	// Mask replaces values that came from Secrets by the names of their variables.
	Mask func(string) string
	// WrittenManifest returns an object of Change.New as its manifest has it. It may be nil.
	WrittenManifest func(model.Reference) Written
	// WrittenInBase does the same for Change.Base.
	WrittenInBase func(model.Reference) Written
	// Verdicts are Change.Rollouts before scale-downs were counted as deletions. Only Updates reads them.
	Verdicts []rollout.Rollout
	// PassesRule reports whether the change gets no error of a rule for an object. Only Updates calls it. It may be nil.
	PassesRule func(rule string, o *model.Object) bool
	// FormerUpgrade translates Rollout.Upgrade into what v0.11.0 recorded for it. It may be nil.
	FormerUpgrade func(upgrade string) string
	// MayDelete reports whether a pool that rolls may be deleted as well. It may be nil.
	MayDelete func(rollout.Rollout) bool
	// OwnerState says what the change does to a pool's cluster and Namespace. It may be nil.
	OwnerState func(rollout.Rollout) OwnerState
	// GeneratingSet returns the ApplicationSet whose approval covers an Application, or "". Both are
	// named as "Kind/namespace/name". It may be nil.
	GeneratingSet func(unit string) string
	// Supplements returns the inputs of a unit that an approval lists separately, such as a values file.
	// It may be nil.
	Supplements func(target, unit string) []Supplement
	// ChartDigests returns further digests under which a pool's chart may have been approved, if the
	// chart has several values files. It may be nil.
	ChartDigests func(pool model.Reference) []string
	Now          time.Time
	// Live is true when the base is a cluster. Secret references may be resolved there, and the
	// target's name in the repository is unknown.
	Live bool
	// EnforceWindows refuses an approval whose window has not opened, as a preflight must. In CI, such an approval
	// counts, and another rule asks whether a preflight will hold the change back.
	EnforceWindows bool

	// skipsMarked is true in the result of Unmarked.
	skipsMarked bool
}

// Written is an object before schema defaults and ignore rules are applied. Those depend on the
// available CRDs and base, which differ between CI and a preflight (the gate inside Flux or Argo CD).
type Written struct {
	// Object is nil when the snapshot has the object as it is written.
	Object *model.Object
	// Tokens have, for each field whose variable has no value, a digest of that variable's ciphertext or source.
	Tokens map[string]string
	// HiddenInputs have digests of the parts of a chart's template that unreadable values may enable.
	HiddenInputs []Supplement
	// Further are the other definitions of the name that may apply instead of Object.
	Further []*model.Object
}

// Pool implements gate.Approver. It looks for an approval of the pool, and then of a unit that delivers it.
func (m *Matcher) Pool(r rollout.Rollout) gate.Approval { return m.findPool(r, m.match) }

// matchFunc has the results of Matcher.match.
type matchFunc func(Subject) (answer gate.Approval, matched bool)

func (m *Matcher) findPool(r rollout.Rollout, match matchFunc) gate.Approval {
	if m.Ledger.IsEmpty() {
		return gate.Approval{}
	}
	subject := m.PoolSubject(r)
	poolApproval, matched := matchWholeOrParts(subject, match)
	rollsByControllerUpgrade := r.Upgrade != "" // The approval of a unit does not cover that.
	if matched || rollsByControllerUpgrade {
		return poolApproval
	}
	if unitApproval, matched := m.matchDeliveringUnit(r, subject, match); matched {
		return unitApproval
	}
	return poolApproval
}

// matchWholeOrParts also accepts separate entries for a pool's rollout and its scale-down.
func matchWholeOrParts(s Subject, match matchFunc) (gate.Approval, bool) {
	answer, matched := match(s)
	if matched {
		return answer, true
	}

	if rolling, shrinking, hasBoth := s.parts(); hasBoth {
		ofRollout, rolloutMatched := match(rolling)
		if ofSize, sizeMatched := match(shrinking); rolloutMatched && sizeMatched {
			return jointApproval(ofRollout, ofSize), true
		}
	}
	return answer, false
}

// jointApproval combines two matching entries, both of which must be valid.
func jointApproval(first, last gate.Approval) gate.Approval {
	if first.Opens.After(last.Opens) {
		first, last = last, first
	}
	if first.Reason == "" && first.Opens.IsZero() { // The approval has expired.
		return first
	}
	if last.Reason != "" && last.Reason != first.Reason {
		last.Reason = first.Reason + "; " + last.Reason
	}
	return last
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
//	There is no entry, or only history.         false    is empty
func (m *Matcher) match(s Subject) (answer gate.Approval, matched bool) {
	if s.Action == Apply && s.unitDigest == "" { // Only a unit has the action Apply.
		return gate.Approval{}, false // Without a digest, no entry can be for this state.
	}

	var mismatchProblem string
	for _, e := range m.entriesFor(s) {
		if why := m.whyNotForState(e, s); why != "" {
			if !m.isHistory(e, s) {
				mismatchProblem = why
			}
			continue
		}
		answer, matched = m.checkWindow(e), true
		if answer.Reason != "" { // The approval is valid now.
			m.Ledger.recordMatch(e, s.Target)
			break
		}
	}
	if !matched {
		return gate.Approval{Problem: mismatchProblem}, false
	}
	return answer, true
}

// entriesFor lists the stored entries that name a subject.
func (m *Matcher) entriesFor(s Subject) []Entry {
	if m.Live {
		s.Target = "" // This matches the entries of any management cluster.
	}
	entries := m.Ledger.Entries(s.ID, s.Target)
	if m.skipsMarked {
		return slices.DeleteFunc(entries, Entry.HasMarker)
	}
	return entries
}

// whyNotForState says why an entry does not approve the subject as it is now, or returns "".
func (m *Matcher) whyNotForState(e Entry, s Subject) string {
	if m.Ledger.IsUsedUp(e) {
		return "the recorded approval was for an earlier change"
	}
	return m.mismatch(e, s)
}

func (m *Matcher) mismatch(e Entry, s Subject) string {
	return cmp.Or(s.Mismatch(m.withInherited(e, s), m.Live), s.ownerState.mismatch(e))
}

// isHistory reports whether another edit has used an entry up, so that reports need not mention it. An entry for
// this very edit is different: whoever merged it ahead of the change must learn why it does not count.
func (m *Matcher) isHistory(e Entry, s Subject) bool {
	return m.Ledger.IsUsedUp(e) && m.mismatch(e, s) != ""
}

// ValidEntry finds an entry that approves a subject now or later.
func (m *Matcher) ValidEntry(s Subject) (Entry, bool) {
	for _, e := range m.entriesFor(s) {
		if !e.Expired(m.Now) && m.whyNotForState(e, s) == "" {
			return e, true
		}
	}
	return Entry{}, false
}

// ValidEntries is like ValidEntry, but also finds separate entries for a rollout and a scale-down.
func (m *Matcher) ValidEntries(s Subject) []Entry {
	if e, found := m.ValidEntry(s); found {
		return []Entry{e}
	}
	for _, former := range m.formerSubjects(s) {
		if e, found := m.Unmarked().ValidEntry(former); found {
			return []Entry{e}
		}
	}
	if rolling, shrinking, hasBoth := s.parts(); hasBoth {
		return slices.Concat(m.ValidEntries(rolling), m.ValidEntries(shrinking))
	}
	return nil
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
	return gate.Approval{Reason: e.Reason, Opens: e.NotBefore, StoredAt: e.Position}
}
