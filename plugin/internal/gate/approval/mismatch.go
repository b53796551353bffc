package approval

import "cmp"

// Mismatch says why a stored approval is not for this state of the subject, or returns "".
//
// An approval has a digest for each input in Sources, and one Digest that combines them. In CI, the gate
// sees what the approve command saw, so an unedited pool has the same Digest. Inside the cluster, it sees
// only the manifests of one sync, with their secrets decrypted. Digest then differs although nothing was
// edited, and the inputs are compared one by one.
func (s Subject) Mismatch(stored Entry, insideCluster bool) string {
	if stored.Digest == s.Entry().Digest {
		return s.mismatchDespiteSameDigest(stored, insideCluster)
	}
	if s.mayHaveShownScaleDown(stored) {
		s.scaleDown = nil
		return s.Mismatch(stored, insideCluster)
	}
	return s.mismatchOfSources(stored, insideCluster)
}

// mismatchDespiteSameDigest compares what an approval records besides its Digest.
func (s Subject) mismatchDespiteSameDigest(stored Entry, insideCluster bool) string {
	if why := cmp.Or(s.sizeMismatch(stored), s.supplementMismatch(stored)); why != "" {
		return why
	}
	for _, manifest := range s.excerpts() {
		if !manifest.outsideEntryDigest {
			continue
		}
		if source, recorded := stored.sourceNamed(manifest.id()); recorded && !manifest.matches(source, insideCluster) {
			return manifest.id() + " changed after the approval"
		}
	}
	return ""
}

// mismatchOfSources returns the first difference between the subject and an approval with another Digest.
func (s Subject) mismatchOfSources(stored Entry, insideCluster bool) string {
	if why := s.sizeMismatch(stored); why != "" {
		return why
	}
	switch {
	case s.scaleDown != nil && !s.isScaleDownRecordedIn(stored):
		return "the recorded approval does not cover this scale-down"
	case stored.Action == Replace && s.Action == Delete:
		return "the recorded approval covers only a rollout, but the change also has an edit that may delete or shrink the pool"
	case !stored.allows(s.Action):
		return "the approval is for the action " + string(stored.Action) + ", but this change needs the action " + string(s.Action)
	case !s.coversUpgrade(stored, insideCluster):
		return "the approval does not include the upgrade of " + s.upgrade
	case !stored.HasInputs() || len(s.excerpts()) == 0: // there are no manifests to compare one by one
		return "the input changed after the approval"
	}
	return cmp.Or(s.supplementMismatch(stored), s.manifestMismatch(stored, insideCluster))
}

// supplementMismatch compares the inputs that are not manifests, such as a chart's values file.
func (s Subject) supplementMismatch(stored Entry) string {
	for _, supplement := range s.allSupplements() {
		if supplement.isRequiredIn(stored) && !supplement.isRecordedIn(stored) {
			return "the approval does not include this change of " + supplement.Name
		}
	}
	return ""
}

// manifestMismatch requires every manifest that is visible here to be as approved. The entry may list more.
func (s Subject) manifestMismatch(stored Entry, insideCluster bool) string {
	manifests := s.excerpts()
	for _, manifest := range manifests {
		source, recorded := stored.sourceNamed(manifest.id())
		// Earlier releases did not record such a manifest. But if it is the only one, nothing would be compared.
		mayBeMissing := manifest.outsideEntryDigest && len(manifests) > 1
		switch {
		case !recorded && !mayBeMissing:
			return "the approval does not include " + manifest.id()
		case recorded && !manifest.matchesInEitherReading(stored, source, insideCluster):
			return manifest.id() + " changed after the approval"
		}
	}
	return ""
}

// coversUpgrade reports whether an entry is about the controller upgrade of this change.
func (s Subject) coversUpgrade(e Entry, insideCluster bool) bool {
	switch {
	case s.upgrade == "":
		return true
	case e.hasOldFormat() && !insideCluster:
		// Earlier releases recorded no upgrade, but the base revision shows that the entry came with this change.
		return true
	}
	return e.hasSource(s.upgradeSource())
}
