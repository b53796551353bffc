package suppress

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
	// Position of the entry in its file.
	model.Position `json:"-"`
}

// baselineKey identifies the entries that accept the same findings.
type baselineKey struct{ fingerprint, folder string }

func (e BaselineEntry) key() baselineKey { return baselineKey{e.Fingerprint, e.Folder} }

const defaultBaselineReason = "was there when the baseline was written"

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
			e.Count = max(e.Count, 1) + 1
			continue
		}

		e := &BaselineEntry{Rule: f.Rule, Object: f.Object, Subject: f.Subject, Folder: id.folder, Fingerprint: id.fingerprint}
		if f.Object == nil {
			e.File = f.File
		}
		if old := s.matchingEntries(earlier, f, about); len(old) > 0 {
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

// entriesByFingerprint indexes a baseline.
type entriesByFingerprint map[string][]*BaselineEntry

func (s Suppressor) unexpiredEntries() entriesByFingerprint {
	out := entriesByFingerprint{}
	for i, e := range s.Baseline {
		if !expired(e.Until, s.Clock) {
			out[e.Fingerprint] = append(out[e.Fingerprint], &s.Baseline[i])
		}
	}
	return out
}

// matchingEntries returns the entries that accept a finding, those for its own folder first.
func (s Suppressor) matchingEntries(entries entriesByFingerprint, f *model.Finding, about located) []*BaselineEntry {
	withValueOf := func(o *model.Object) []*BaselineEntry {
		return lists.FlatMap(baselineFingerprints(*f, o), func(id string) []*BaselineEntry { return entries[id] })
	}
	own := withValueOf(about.object)
	// Releases up to v0.11.0 wrote no folder, and hashed the value of the first object with the name.
	older := withValueOf(s.firstWithName(f.Object))

	return slices.Concat(
		lists.Filter(own, func(e *BaselineEntry) bool { return e.Folder != "" && about.isIn(e.Folder) }),
		lists.Filter(slices.Concat(older, own), func(e *BaselineEntry) bool { return e.Folder == "" }),
	)
}

// suppressByBaseline suppresses up to Count findings for each entry.
func (run *suppressionRun) suppressByBaseline(findings []*model.Finding) {
	if len(run.Baseline) == 0 {
		return
	}

	type counter struct {
		entry  *BaselineEntry
		folder string
	}
	uses := map[counter]int{}
	entries := run.unexpiredEntries()
	for _, f := range findings {
		for _, e := range run.matchingEntries(entries, f, run.locate(f)) {
			key := counter{entry: e}
			if identity.CountsOnce(f) {
				key.folder = f.Folder
			}
			if uses[key] >= max(e.Count, 1) {
				continue
			}

			uses[key]++
			run.usedBaseline[e.key()] = true
			if f.Suppressed == nil {
				f.Suppressed = &model.Suppression{Reason: cmp.Or(e.Reason, defaultBaselineReason), Until: e.Until, By: "baseline"}
			}
			break
		}
	}
}

// baselineFindings reports the entries that have expired or match no finding.
func (run *suppressionRun) baselineFindings() []model.Finding {
	var out []model.Finding
	for i, e := range run.Baseline {
		var f *model.Finding
		switch {
		case expired(e.Until, run.Clock):
			f = suppressionExpired.Finding(fmt.Sprintf("the baseline entry for %s expired on %s, so it no longer suppresses the finding", e.description(), e.Until))
		case !run.usedBaseline[e.key()] && run.allEvaluated([]string{e.Rule}):
			f = baselineStale.Finding(fmt.Sprintf("the baseline file has an entry for %s, but that finding no longer occurs", e.description()))
		default:
			continue
		}
		f.Subject = fmt.Sprintf("entries[%d]", i)
		f.Position = e.Position
		f.Order = i
		out = append(out, *f)
	}
	return out
}

func (e BaselineEntry) description() string {
	out := e.Rule
	if e.Object != nil {
		out += " of " + e.Object.Kind + " " + e.Object.Namespace + "/" + e.Object.Name
	} else if e.File != "" {
		out += " in " + e.File
	}
	if e.Folder != "" {
		out += " in " + e.Folder
	}
	if e.Subject != "" {
		out += ", " + e.Subject
	}
	return out
}
