package suppress

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const defaultBaselineReason = "was there when the baseline was written"

// suppressByBaseline suppresses the findings that the user's baseline file has recorded. Each entry
// accepts only Count findings, so that one more occurrence of a known problem is still reported.
func (run *suppressionRun) suppressByBaseline(findings []*model.Finding) {
	if len(run.Baseline) == 0 {
		return
	}

	uses := map[quota]int{}
	entries := run.unexpiredEntries()
	for _, f := range findings {
		for _, e := range run.matchingEntries(entries, f, run.locate(f)) {
			q := quotaFor(e, f)
			if uses[q] >= e.acceptedFindings() {
				continue
			}

			uses[q]++
			run.usedBaseline[e.key()] = true
			if f.Suppressed == nil {
				f.Suppressed = &model.Suppression{Reason: cmp.Or(e.Reason, defaultBaselineReason), Until: e.Until, By: "baseline"}
			}
			break
		}
	}
}

// quota identifies the findings that together use up the Count of an entry.
type quota struct {
	entry  *BaselineEntry
	folder string
}

// quotaFor handles a repository with a folder for each management cluster. A broken HelmRelease that 50
// clusters share is recorded as one problem, so each folder may use the whole Count. A pool that rolls
// in each of them is recorded 50 times, so the folders share the Count.
func quotaFor(e *BaselineEntry, f *model.Finding) quota {
	if identity.CountsOnce(f) {
		return quota{entry: e, folder: f.Folder}
	}
	return quota{entry: e}
}

// matchingEntries returns the entries that have the fingerprint of a finding: first those for its own
// folder, and then those that name no folder.
func (s Suppressor) matchingEntries(entries entriesByFingerprint, f *model.Finding, about locatedObject) []*BaselineEntry {
	current := entries.find(f, about.object)
	// Releases up to v0.11.0 wrote no folder. If dev/ and prod/ both had the object, they put the value
	// of the first one into the fingerprint.
	legacy := entries.find(f, s.firstWithName(f.Object))

	forOwnFolder := lists.Filter(current, func(e *BaselineEntry) bool { return e.Folder != "" && about.isIn(e.Folder) })
	forAnyFolder := lists.Filter(slices.Concat(legacy, current), func(e *BaselineEntry) bool { return e.Folder == "" })
	return slices.Concat(forOwnFolder, forAnyFolder)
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

// find looks up a finding. Its fingerprint can include the value of the reported field, which is read from o.
func (entries entriesByFingerprint) find(f *model.Finding, o *model.Object) []*BaselineEntry {
	return lists.FlatMap(baselineFingerprints(*f, o), func(id string) []*BaselineEntry { return entries[id] })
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
