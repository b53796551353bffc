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

// These keys are the digests of transition gaps. Users' approvals store them, so they must never change.
// Reports do not show them.
const (
	updateBlockEndsKey  = " ends, which applies the earlier edits of the ApplicationSet's template"
	resumedKey          = "it is resumed, which applies every change since it was suspended"
	pruningStartsKey    = "pruning is switched on, which deletes whatever left git earlier and is still in the cluster"
	unreadableSourceKey = "the URL or revision of its source changes to or from one that cannot be read"
)

// TransitionGaps returns a gap (a part whose effect is unknown) for each change of a unit's definition
// that rendering cannot show: a field that is not modeled changes, held-back updates or deletions are
// released, or the source changes to or from one that cannot be read.
func TransitionGaps(u *target.Unit) []render.Gap {
	hasRenderedBase := u.OtherSide != nil && !u.OtherSide.FromCluster
	if !hasRenderedBase || !hasController(u) {
		return nil
	}

	const useLiveBase = "run with --base live to compare with the cluster"
	gaps := unmodeledChanges(u)
	if setting := removedUpdateBlock(u); setting != "" {
		shown := setting
		if setting == noUpdates {
			shown = "applicationsSync"
		}
		reason := "after this change, the ApplicationSet's setting " + shown + " no longer blocks updates of Applications. Argo CD then applies any earlier edits of the ApplicationSet's template that were blocked, and this diff does not show those edits"
		gaps = append(gaps, transitionGap(u, setting+updateBlockEndsKey, reason, useLiveBase))
	}
	if mayDeliverMachinesOrUnits(u) && resumes(u) {
		reason := "the " + u.Kind + " is resumed, so every change made during its suspension is applied now, and this diff does not show those changes"
		gaps = append(gaps, transitionGap(u, resumedKey, reason, useLiveBase))
	}
	if startsPruning(u) {
		reason := "pruning is switched on by this change, so Argo CD also deletes objects that earlier commits removed. Git does not show which of those objects are still in the cluster"
		gaps = append(gaps, transitionGap(u, pruningStartsKey, reason, useLiveBase))
	}
	if readsOtherRevision(u, u.OtherSide) || readsOtherRevision(u.OtherSide, u) {
		reason := "the URL or revision of its source changes, and the old or the new source cannot be read"
		gaps = append(gaps, transitionGap(u, unreadableSourceKey, reason, sourceAdvice(u)))
	}
	return gaps
}

// sourceAdvice says how to make both revisions of a changed source readable.
func sourceAdvice(u *target.Unit) string {
	refsOf := func(side *target.Unit) []string {
		return lists.SortedUnique(lists.Map(side.Revisions, func(r render.Revision) string { return r.Ref }))
	}
	if slices.Equal(refsOf(u), refsOf(u.OtherSide)) { // only a URL changes
		return "if both URLs are this repository, as after a fork, give --source URL=. for each; otherwise run with --fetch"
	}
	return "fetch that tag or commit into this clone, or run with --fetch or --source"
}

// transitionGap returns a gap that shows reason. Approvals identify the gap by digest.
func transitionGap(u *target.Unit, digest, reason, how string) render.Gap {
	return render.Gap{
		Position: u.Position(),
		Reason:   reason,
		Advice:   render.FinalAdvice(how),
		Digests:  render.GapDigests{Inputs: digest},
		Cause:    render.MattersIfChanged,
		Excluded: target.IsFullyExcluded(u),
	}
}

// unmodeledChanges returns one gap for all changed fields that are not modeled, if there are any.
func unmodeledChanges(u *target.Unit) []render.Gap {
	fields := slices.Collect(maps.Keys(u.Unmodeled))
	fields = slices.AppendSeq(fields, maps.Keys(u.OtherSide.Unmodeled))

	var changed, digests []string
	for _, field := range lists.SortedUnique(fields) {
		if u.Unmodeled[field] != u.OtherSide.Unmodeled[field] {
			changed = append(changed, field)
			digests = append(digests, field, u.Unmodeled[field])
		}
	}
	if len(changed) == 0 {
		return nil
	}

	reason := "the effect of changing " + lists.JoinAtMost(changed, 3) + " is unknown"
	return []render.Gap{transitionGap(u, manifest.Hash(digests...), reason, u.ReviewAdvice())}
}

func mayDeliverMachinesOrUnits(u *target.Unit) bool {
	return u.Content&^manifest.Values != 0 || len(u.Gaps) > 0
}

func resumes(u *target.Unit) bool { return IsSuspended(u.OtherSide) && !IsSuspended(u) }

// removedUpdateBlock names a setting of an ApplicationSet that kept a unit from being updated in the
// base, and no longer does. If a set could not generate its Applications, the set itself is checked.
func removedUpdateBlock(u *target.Unit) string {
	var blocksInBase, blocksInHead []string
	isApplicationSet := u.Kind == manifest.ApplicationSet.Kind
	switch {
	case isApplicationSet && len(u.Gaps) > 0:
		blocksInBase = updateBlocks(u.OtherSide, u.OtherSide)
		blocksInHead = updateBlocks(u, u)
	case !isApplicationSet && mayDeliverMachinesOrUnits(u):
		blocksInBase = updateBlocks(u.OtherSide.ParentUnit, u.OtherSide)
		blocksInHead = updateBlocks(u.ParentUnit, u)
	}
	if slices.Contains(blocksInHead, noUpdates) {
		return ""
	}

	for _, setting := range blocksInBase {
		if !slices.Contains(blocksInHead, setting) {
			return setting
		}
	}
	return ""
}

const noUpdates = "applicationsSync without updates"

// updateBlocks lists the settings with which an ApplicationSet leaves the sources of u unchanged.
// Their names are part of the digests of approvals, so they must not change.
func updateBlocks(set, u *target.Unit) []string {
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
		for _, field := range append(manifest.StringItems(rule.Find("jsonPointers")), manifest.StringItems(rule.Find("jqPathExpressions"))...) {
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

// readsOtherRevision reports whether u is rendered from the work tree in place of a revision that
// cannot be read, and the other side uses another revision or repository.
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

// sameSource reports whether the work tree can stand in for an unreadable revision, given the revision
// of the other side. That needs the same ref or the default branch, in the same repository.
func sameSource(unreadable, other render.Revision) bool {
	if unreadable.Ref != other.Ref && unreadable.Ref != "HEAD" {
		return false
	}
	if unreadable.Given { // the copy that --source gives substitutes only for its own URL
		return true
	}
	if unreadable.URL == "" || other.URL == "" {
		return unreadable.Name == other.Name
	}
	return unreadable.URL == other.URL
}
