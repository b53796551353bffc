package apply

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Transitions are changes of a unit since the base whose effect no render shows: of a field
// that is not modeled, of what held its updates or deletions back, or of a source that cannot be read.
func Transitions(u *target.Unit) []render.Gap {
	hasRenderedBase := u.Peer != nil && !u.Peer.Observed
	if !hasRenderedBase || !hasController(u) {
		return nil
	}

	const useLiveBase = "compare with the cluster, using --base live"
	gaps := unmodeledChanges(u)
	if setting := endedHold(u); setting != "" {
		gaps = append(gaps, transition(u, setting+" ends, which applies the earlier edits of the ApplicationSet's template", useLiveBase))
	}
	if mayMatter(u) && resumes(u) {
		gaps = append(gaps, transition(u, "it is resumed, which applies every change since it was suspended", useLiveBase))
	}
	if startsPruning(u) {
		gaps = append(gaps, transition(u, "pruning is switched on, which deletes whatever left git earlier and is still in the cluster", useLiveBase))
	}
	if readsOtherRevision(u, u.Peer) || readsOtherRevision(u.Peer, u) {
		gaps = append(gaps, transition(u, "the URL or revision of its source changes to or from one that cannot be read",
			"fetch that tag or commit into this clone, or run with --fetch or --source"))
	}
	return gaps
}

// transition makes a gap whose reason is also its digest, which approvals store.
func transition(u *target.Unit, reason, how string) render.Gap {
	return render.Gap{Position: u.Position(), Reason: reason, How: how, Digest: reason, Cause: render.Latent, Excluded: target.IsExcludedWhole(u)}
}

// unmodeledChanges is one gap for all changed fields that are not modeled, if there are any.
func unmodeledChanges(u *target.Unit) []render.Gap {
	fields := slices.Collect(maps.Keys(u.Unmodeled))
	fields = slices.AppendSeq(fields, maps.Keys(u.Peer.Unmodeled))

	var changed, digests []string
	for _, field := range lists.Set(fields) {
		if u.Unmodeled[field] != u.Peer.Unmodeled[field] {
			changed = append(changed, field)
			digests = append(digests, field, u.Unmodeled[field])
		}
	}
	if len(changed) == 0 {
		return nil
	}

	gap := transition(u, "the effect of changing "+lists.Few(changed, 3)+" is unknown", render.ReviewUnit(u.Unit))
	gap.Digest = manifest.Hash(digests...)
	return []render.Gap{gap}
}

// mayMatter reports whether a unit may deliver machines or other units.
func mayMatter(u *target.Unit) bool { return u.Content&^manifest.Values != 0 || len(u.Gaps) > 0 }

func resumes(u *target.Unit) bool { return Suspended(u.Peer) && !Suspended(u) }

// endedHold names a setting of an ApplicationSet that kept a unit from being updated in the
// base, and no longer does. A set stands for the Applications that it could not generate.
func endedHold(u *target.Unit) string {
	var before, remaining []string
	isSet := u.Kind == manifest.ApplicationSet.Kind
	switch {
	case isSet && len(u.Gaps) > 0:
		before = holds(u.Peer, u.Peer)
		remaining = holds(u, u)
	case !isSet && mayMatter(u):
		before = holds(u.Peer.Owner, u.Peer)
		remaining = holds(u.Owner, u)
	}
	if slices.Contains(remaining, noUpdates) {
		return ""
	}

	for _, setting := range before {
		if !slices.Contains(remaining, setting) {
			return setting
		}
	}
	return ""
}

const noUpdates = "applicationsSync without updates"

// holds lists the settings with which a set leaves the sources of a unit as they are.
func holds(set, u *target.Unit) []string {
	if !definedBy(set, manifest.ApplicationSet) {
		return nil
	}
	spec := set.Definition.Find("spec")
	var settings []string
	if policy := spec.Find("syncPolicy", "applicationsSync").Text(); policy == "create-only" || policy == "create-delete" {
		settings = append(settings, noUpdates)
	}
	for _, rule := range spec.Find("ignoreApplicationDifferences").Items() {
		name := rule.Find("name").Text()
		if set != u && cmp.Or(name, u.Name) != u.Name {
			continue
		}
		for _, field := range append(manifest.Texts(rule.Find("jsonPointers")), manifest.Texts(rule.Find("jqPathExpressions"))...) {
			if set == u && name != "" {
				field += " of " + name
			}
			if affectsSources(field) {
				settings = append(settings, "ignoreApplicationDifferences for "+field)
			}
		}
	}
	return settings
}

// affectsSources reports whether a JSON pointer or jq path may change what an Application renders.
func affectsSources(field string) bool {
	field = strings.ReplaceAll(field, "/", ".")
	return !slices.ContainsFunc([]string{".metadata", ".spec.syncPolicy", ".spec.info", ".spec.revisionHistoryLimit"}, func(harmless string) bool {
		return strings.HasPrefix(field, harmless) && !strings.Contains(field, ",")
	})
}

// readsOtherRevision reports whether the work tree stands in for a source of u that the
// other side does not have.
func readsOtherRevision(u, other *target.Unit) bool {
	if len(other.Revisions) == 0 {
		return false
	}
	for _, r := range u.Revisions {
		if !r.Exact && !slices.ContainsFunc(other.Revisions, func(o render.Revision) bool { return sameSource(r, o) }) {
			return true
		}
	}
	return false
}

// sameSource reports whether the work tree may stand in for r, given that the other side
// has o. For the default branch of the same repository it always may. The copy of another repository
// stands in for no other URL than its own.
func sameSource(r, o render.Revision) bool {
	if r.Ref != o.Ref && r.Ref != "HEAD" {
		return false
	}
	if r.Given {
		return true
	}
	if r.URL == "" || o.URL == "" {
		return r.Name == o.Name
	}
	return r.URL == o.URL
}
