package suppress

import (
	"cmp"
	"fmt"
	"path"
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

	uses := quotaUses{}
	entries := run.unexpiredEntries()
	for _, f := range findings {
		for _, q := range run.quotasToUse(entries, uses, f) {
			uses[q]++
			run.usedBaseline[q.entry.key()] = true
			if f.Suppressed == nil {
				f.Suppressed = &model.Suppression{Reason: cmp.Or(q.entry.Reason, defaultBaselineReason), Until: q.entry.Until, By: "baseline"}
			}
		}
	}
}

// quotasToUse returns the quota of the finding's own entry, or else one for each of its former findings.
// It returns none if the baseline does not accept the finding.
func (s Suppressor) quotasToUse(entries entriesByFingerprint, uses quotaUses, f *model.Finding) []quota {
	for _, e := range s.matchingEntries(entries, f, s.locate(f)) {
		if q := quotaFor(e, f); uses.hasRoom(q) {
			return []quota{q}
		}
	}

	var quotas []quota
	for _, former := range f.Former {
		candidates := lists.Map(s.formerEntries(entries, *f, former), func(e *BaselineEntry) quota {
			if former.Object.Compare(f.Object) == 0 && former.Subject == f.Subject {
				return quota{entry: e}
			}
			return quota{entry: e, lentTo: path.Join(f.Object.Kind, f.Object.Name, f.Subject)}
		})
		i := slices.IndexFunc(candidates, uses.hasRoom)
		if i < 0 {
			return nil
		}
		quotas = append(quotas, candidates[i])
	}
	return quotas
}

// formerEntries returns the entries that an earlier release wrote for what it reported in place of f.
func (s Suppressor) formerEntries(entries entriesByFingerprint, f model.Finding, former model.FormerFinding) []*BaselineEntry {
	f.Rule, f.Object, f.Subject, f.About = former.Rule, former.Object, former.Subject, former.About
	return lists.Filter(s.matchingEntries(entries, &f, s.locate(&f)), func(e *BaselineEntry) bool { return e.MatchesFormer })
}

// quota identifies the findings that together use up the Count of an entry.
type quota struct {
	entry  *BaselineEntry
	folder string
	// lentTo names the deleted cluster or the pinned pool for which the entry of another pool stands. That
	// other pool needs the entry too.
	lentTo string
}

type quotaUses map[quota]int

func (uses quotaUses) hasRoom(q quota) bool { return uses[q] < q.entry.acceptedFindings() }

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
