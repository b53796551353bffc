package suppress

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// BaselineEntry suppresses findings that existed when the baseline file was written.
type BaselineEntry struct {
	Rule    string           `json:"rule"`
	Object  *model.ObjectRef `json:"object,omitempty"`
	Subject string           `json:"subject,omitempty"`
	File    string           `json:"file,omitempty"`
	// Folder names the management cluster, if the object's name occurs in several. It is no part of the
	// fingerprint, and an entry without it matches in any cluster.
	Folder string `json:"folder,omitempty"`
	// Fingerprint identifies the finding and the value that it is about.
	Fingerprint string `json:"fingerprint"`
	// Count is how many findings have this fingerprint; 0 means one.
	Count int `json:"count,omitempty"`
	// Reason and Until may be added by hand; writing the baseline again keeps
	// them.
	Reason string `json:"reason,omitempty"`
	Until  string `json:"until,omitempty"`
	// MatchesFormer is true if a release up to v0.12.0 may have written the entry: see model.Finding.Former.
	MatchesFormer bool `json:"-"`
	// Position of the entry in its file.
	model.Position `json:"-"`
}

// baselineKey identifies the entries that accept the same findings.
type baselineKey struct{ fingerprint, folder string }

func (e BaselineEntry) key() baselineKey { return baselineKey{e.Fingerprint, e.Folder} }

func (e BaselineEntry) acceptedFindings() int { return max(e.Count, 1) }

// harmlessValue matches the values that may go into a fingerprint: versions, numbers and booleans.
// Anything else could be a secret, which even a hash could reveal.
var harmlessValue = regexp.MustCompile(`^(v?\d{1,9}(\.\d{1,9}){0,2}([-+][0-9A-Za-z.+-]{1,40})?|true|false)$`)

// baselineFingerprint is the fingerprint of the finding together with the value
// of its field, so that an accepted version does not cover the next one.
func baselineFingerprint(f *model.Finding, o *model.Object) string {
	value := f.About // the value that the rule names, unless the field has a harmless one
	if o != nil && f.Field != "" && o.Kind != "Secret" {
		if text := o.Follow(f.Field).Text(); harmlessValue.MatchString(text) {
			value = text
		}
	}
	return f.FingerprintWith(value)
}

// NewBaseline returns sorted entries for the findings that nothing else suppresses. It keeps Reason and
// Until of unexpired earlier entries. Findings about suppressions are never included.
func (s Suppressor) NewBaseline(findings []*model.Finding) []BaselineEntry {
	earlier := s.unexpiredEntries()
	entries := map[baselineKey]*BaselineEntry{}
	for _, f := range findings {
		suppressedOtherwise := f.Suppressed != nil && f.Suppressed.By != "baseline"
		if suppressedOtherwise || aboutSuppressions(f.Rule) {
			continue
		}

		about := s.locate(f)
		id := baselineKey{baselineFingerprint(f, about.object), about.folder}
		if e, ok := entries[id]; ok {
			e.Count = e.acceptedFindings() + 1
			continue
		}

		e := &BaselineEntry{Rule: f.Rule, Object: f.Object, Subject: f.Subject, Folder: id.folder, Fingerprint: id.fingerprint}
		if f.Object == nil {
			e.File = f.File
		}
		old := s.matchingEntries(earlier, f, about)
		if len(old) == 0 && len(f.Former) > 0 {
			old = s.formerEntries(earlier, *f, f.Former[0])
		}
		if len(old) > 0 {
			e.Reason = old[0].Reason
			e.Until = old[0].Until
		}
		entries[id] = e
	}

	out := make([]BaselineEntry, 0, len(entries))
	for _, e := range entries {
		out = append(out, *e)
	}
	slices.SortFunc(out, func(a, b BaselineEntry) int {
		return cmp.Or(cmp.Compare(a.Rule, b.Rule), a.Object.Compare(b.Object), cmp.Compare(a.Folder, b.Folder), cmp.Compare(a.File, b.File),
			cmp.Compare(a.Subject, b.Subject), cmp.Compare(a.Fingerprint, b.Fingerprint))
	})
	return out
}

func aboutSuppressions(rule string) bool {
	return slices.ContainsFunc(Rules(), func(m model.Meta) bool { return m.ID == rule })
}
