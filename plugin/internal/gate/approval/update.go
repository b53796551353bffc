package approval

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A merged approval may still be needed, by a preflight that waits for its window or by a promotion from
// staging to prod. But its digests cover more than what the pool's machines get:
//
//	Commit 1  raises the version of a Cluster. The control plane and the workers are approved.
//	Commit 2  edits the variable with the workers' image. The control plane does not roll, but its digest changes.
//
// For both commits to pass together, the second must update the digests of the control plane's entry. The
// entry keeps its generation, so it stays used up and approves nothing in the second commit.

// Update replaces the digests of a stored entry.
type Update struct {
	Old, New Entry
	// Voided is true if the change needs no approval for the pool's rollout, and yet a preflight would refuse Old.
	Voided bool
}

// Updates returns the updates for those unexpired entries that wanted selects.
func (m *Matcher) Updates(wanted func(Entry) bool) []Update {
	if m.Live || m.Change.Base == nil || m.Ledger.IsEmpty() {
		return nil
	}
	isCandidate := func(e Entry) bool { return e.Target == m.Change.Target && !e.Expired(m.Now) && wanted(e) }
	out := lists.FilterMap(lists.Filter(m.Ledger.current.accepted, isCandidate), m.updateOfAccepted)
	for _, r := range m.Verdicts {
		for _, e := range lists.Filter(m.Ledger.Entries(poolID(r), m.Change.Target), isCandidate) {
			if update, needed := m.updateOf(e, r); needed {
				out = append(out, update)
			}
		}
	}
	return out
}

func (m *Matcher) updateOf(stored Entry, r rollout.Rollout) (_ Update, needed bool) {
	// The base's copy decides, because an earlier run on this branch may have updated the stored one.
	merged, isMerged := m.Ledger.inBase(stored)
	before, after := m.forBase().PoolSubject(r), m.PoolSubject(r)
	if !isMerged || len(after.excerpts()) == 0 || !before.hasManifestsOf(merged) {
		return Update{}, false
	}

	sizeApplies := after.hasSizeOf(merged)
	updated := stored
	switch {
	case merged.Action != ScaleDown && m.keepsNewMachines(r, before, after):
		updated.Action = merged.Action
	case sizeApplies:
		updated.Action = ScaleDown // A size says nothing about new machines, so that part outlasts any edit.
	default:
		return Update{}, false
	}

	updated.Sources = updatedSources(merged, before, after)
	matches := after.hasManifestsOf(stored)
	hasOutdatedSupplement := slices.ContainsFunc(after.allSupplements(), func(s Supplement) bool {
		return updated.hasSource(s.source()) && !stored.hasSource(s.source())
	})
	if matches && updated.Action == stored.Action && !hasOutdatedSupplement {
		return Update{}, false
	}
	updated.Digest = after.digestFor(updated)
	if merged.hasOldFormat() {
		updated.Sources = append(updated.Sources, Source{Object: originalDigestName, Digest: merged.originalDigest()})
	}
	return Update{Old: stored, New: updated, Voided: !matches && !gate.NeedsApproval(r)}, true
}

// updateOfAccepted keeps an error accepted if a later edit of its manifest has no such error, as when a pool is
// scaled after the revert of an upgrade. An entry that was made from the cluster's state is not updated,
// because git cannot show whether the edit has that error.
func (m *Matcher) updateOfAccepted(stored Entry) (_ Update, needed bool) {
	merged, isMerged := m.Ledger.inBase(stored)
	findings, isFromManifests := merged.sourceNamed(findingsNames[Manifests])
	if !isMerged || !isFromManifests || m.PassesRule == nil {
		return Update{}, false
	}

	rule, object, _ := parseFindingSubject(stored.Subject)
	for _, kind := range m.Change.New.Kinds() { // The subject lacks the API group.
		o, found := m.Change.New.Get(kind, object.Namespace, object.Name)
		if !found || kind.Kind != object.Kind {
			continue
		}
		before := m.forBase().findingSubject(rule, o.Reference()).entryWithFindings(findings)
		after := m.findingSubject(rule, o.Reference()).entryWithFindings(findings)
		if before.Digest == merged.Digest && after.Digest != stored.Digest && m.PassesRule(rule, o) {
			updated := stored
			updated.Digest, updated.Sources = after.Digest, after.Sources
			return Update{Old: stored, New: updated, Voided: true}, true
		}
	}
	return Update{}, false
}

// forBase returns a matcher that describes subjects as the base revision has them.
func (m *Matcher) forBase() *Matcher {
	return &Matcher{Change: &gate.Input{New: m.Change.Base, Target: m.Change.Target}, Mask: m.Mask, WrittenManifest: m.WrittenInBase}
}

// hasManifestsOf reports whether the pool's manifests are as an entry recorded them, whatever its action is.
func (s Subject) hasManifestsOf(e Entry) bool {
	if len(s.excerpts()) == 0 {
		return false
	}
	if !e.HasInputs() { // `approve POOL@DIGEST` stores only the digest.
		return e.Digest == s.digestFor(e)
	}
	const insideCluster = false
	return s.manifestMismatch(e, insideCluster) == ""
}

// digestFor returns the digest of the pool's manifests together with what an entry allows.
func (s Subject) digestFor(e Entry) string {
	s.Action, s.scaleDown, s.upgrade = e.Action, nil, ""
	if e.Action == "" {
		s.Action = Replace
	}
	digest := s.Entry().Digest
	if e.ScaleDownTo != nil {
		return hash(digest, strconv.Itoa(*e.ScaleDownTo))
	}
	return digest // A controller upgrade or a hidden size is matched by its source.
}

// updatedSources returns the sources of an entry with the digests after the change. It keeps those that
// the manifests do not show, such as a controller upgrade or the marker.
func updatedSources(e Entry, before, after Subject) []Source {
	var out []Source
	if e.HasInputs() {
		for _, manifest := range after.excerpts() {
			out = append(out, manifest.withoutTokens().source())
		}
	}
	manifests := slices.Concat(before.excerpts(), after.excerpts())
	for _, source := range e.Sources {
		if !isOriginalDigest(source) && !slices.ContainsFunc(manifests, func(x *excerpt) bool { return x.id() == source.Object }) {
			out = append(out, updatedSupplement(source, before, after))
		}
	}
	return out
}

// updatedSupplement updates the digest of a chart's inputs, if their edit leaves the hidden fields as they are.
func updatedSupplement(source Source, before, after Subject) Source {
	matchedBase := slices.ContainsFunc(before.allSupplements(), func(s Supplement) bool { return s.source().Digest == source.Digest })
	for _, s := range after.allSupplements() {
		if matchedBase && s.Name == source.Object && !s.Changed {
			return s.source()
		}
	}
	return source
}

// originalDigestName is a source of an updated entry in the old format. Such an entry has no generation, so
// only its first digest shows that it is used up.
const originalDigestName = "original digest"

func isOriginalDigest(s Source) bool { return s.Object == originalDigestName }

func (e Entry) originalDigest() string {
	if source, isUpdated := e.sourceNamed(originalDigestName); isUpdated {
		return source.Digest
	}
	return e.Digest
}

// IsVersionOf reports whether two entries are the same approval, although one of them may be updated.
func (e Entry) IsVersionOf(other Entry) bool {
	if !e.Overlaps(other) || e.Generation != other.Generation {
		return false
	}
	return !e.hasOldFormat() || e.originalDigest() == other.originalDigest()
}
