package approval

import "slices"

// marker is a source that says that an entry covers only what its report showed. Releases up to v0.12.0
// reported less, so their entries must stand for more:
//
//	v0.12.0  A change deletes a HostedCluster and its NodePool. Only the pool is reported and approved.
//	Today    The cluster is reported too. The pool's entry covers it only if that entry has no marker.
//
// It is a source outside Entry.Digest, because those releases reject unknown fields but skip unknown sources.
var marker = Source{Object: "only what was reported", Digest: hash("only what was reported")}

func isMarker(s Source) bool { return s.Object == marker.Object }

// HasMarker reports whether the entry covers only what was reported, as every entry after v0.12.0 does.
func (e Entry) HasMarker() bool { return slices.ContainsFunc(e.Sources, isMarker) }

func (e Entry) withMarker() Entry {
	if !e.HasMarker() {
		e.Sources = append(slices.Clip(e.Sources), marker)
	}
	return e
}

// WithoutMarker returns the entry as v0.12.0 would have written it.
func (e Entry) WithoutMarker() Entry {
	e.Sources = slices.DeleteFunc(slices.Clone(e.Sources), isMarker)
	return e
}

// HasInputs reports whether the entry lists any manifest or other input. A source that says what the report showed is none.
func (e Entry) HasInputs() bool {
	return slices.ContainsFunc(e.Sources, func(s Source) bool {
		return !isMarker(s) && !isOriginalDigest(s) && s.Object != ownerName && s.Object != noLargeScaleDown.Object
	})
}

// Unmarked returns a copy of the matcher that sees only the entries without the marker. Ask it about a
// verdict as v0.12.0 reported it, to learn whether the user approved the change with such a release.
func (m *Matcher) Unmarked() *Matcher {
	unmarked := *m
	unmarked.skipsMarked = true
	return &unmarked
}

// HasUnmarked reports whether the change has any entry without the marker.
func (l *Ledger) HasUnmarked() bool { return l.current.hasUnmarked }
