package approval

import "slices"

// Supplement is an input of a rollout that approvals did not cover from the start, such as "the values file
// shop/values-gpu.yaml". Adding it to Entry.Digest would void every approval that users have committed.
// So a new approval only lists it in Entry.Sources, and an approval that lacks it is refused only where
// isRequiredIn says so.
type Supplement struct {
	Name, Digest string
	// LegacyDigest, if set, is the digest that earlier releases recorded for this input. It also matches.
	LegacyDigest string
	// Changed is true if the change edits the input. Otherwise an approval need not list it.
	Changed bool
	// VisiblePartInDigest is true if Entry.Digest covers all effects of the edit that can be rendered. That
	// is enough for an approval in the old format, which could not list the input.
	VisiblePartInDigest bool
	// OnlyIfRecorded is true if the input is compared only with approvals that list it.
	OnlyIfRecorded bool
}

// isRequiredIn reports whether an approval is valid only if it has the input's current digest.
func (s Supplement) isRequiredIn(e Entry) bool {
	if s.OnlyIfRecorded {
		return slices.ContainsFunc(e.Sources, func(source Source) bool { return source.Object == s.Name })
	}
	if s.VisiblePartInDigest && e.hasOldFormat() {
		return false
	}
	return s.Changed
}

func (s Supplement) isRecordedIn(e Entry) bool {
	if s.LegacyDigest != "" && e.hasSource(Source{Object: s.Name, Digest: hash(s.LegacyDigest)}) {
		return true
	}
	return e.hasSource(s.source())
}

func (s Supplement) source() Source { return Source{Object: s.Name, Digest: hash(s.Digest)} }

func (s Subject) allSupplements() []Supplement {
	all := slices.Clip(s.supplements)
	for _, e := range s.excerpts() {
		all = append(all, e.supplements...)
	}
	return all
}
