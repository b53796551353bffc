package checkrun

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	targets "github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// reportedUnits returns the report's list of HelmReleases, Kustomizations, folders of manifests and other
// units. It says which of them change, and which could not be rendered. Each gap is an unrendered part of
// a unit, such as a chart that was not downloaded. A gap blocks if it may hide a rollout.
func reportedUnits(change *pipeline.Change, gaps []evaluate.Gap) []check.Unit {
	gapsByUnit := map[*targets.Unit][]evaluate.Gap{}
	for _, g := range gaps {
		if isApplied(g.Unit) || g.Blocks() {
			gapsByUnit[g.Unit] = append(gapsByUnit[g.Unit], g)
		}
	}

	// OtherSide links the versions of a unit before (Base) and after (Head) the change.
	removed := lists.Filter(change.Units.Base, func(u *targets.Unit) bool { return u.OtherSide == nil })

	var entries []check.Unit
	for _, u := range targets.DeliveredUnits(slices.Concat(change.Units.Head, removed)) {
		gapsOfBothSides := slices.Concat(gapsByUnit[u], gapsByUnit[u.OtherSide])
		if !isListed(u, gapsOfBothSides) {
			continue
		}
		if entry := unitEntry(u, gapsOfBothSides, change); entry.Changed || !change.ChangedOnly {
			entries = append(entries, entry)
		}
	}
	return joinEqualEntries(entries)
}

// isListed is true for the units that the user selected. One that nothing applies is listed only with a gap.
func isListed(u *targets.Unit, gaps []evaluate.Gap) bool {
	// Loose objects get a unit without a name, and the settings file gets one for the releases that it declares.
	isSynthetic := u.Name == "" || u.Kind == string(discover.Settings)
	if !u.SelectedOnEitherSide() || isSynthetic {
		return false
	}
	// Only the original of a copy has its gaps, so the copy must not look rendered.
	hasGapsOfOriginal := u.CopyOf != nil && len(u.Gaps) > 0
	return isApplied(u) && !hasGapsOfOriginal || len(gaps) > 0
}

// isApplied is false for a manifest that is left out, as when the kustomization.yaml beside it does not list it.
func isApplied(u *targets.Unit) bool { return !u.NotApplied }

// joinEqualEntries lists the plain manifests of one folder as one unit, which is changed if any of them is.
func joinEqualEntries(entries []check.Unit) []check.Unit {
	ignoringChanged := func(u check.Unit) check.Unit {
		u.Changed = false
		return u
	}

	var out []check.Unit
	for _, group := range lists.GroupBy(entries, ignoringChanged) {
		joined := group[0]
		joined.Changed = slices.ContainsFunc(group, func(u check.Unit) bool { return u.Changed })
		out = append(out, joined)
	}
	return out
}

// unitEntry returns the report's entry for a unit.
func unitEntry(u *targets.Unit, gaps []evaluate.Gap, change *pipeline.Change) check.Unit {
	entry := renderState(u, gaps, change)
	entry.Kind = u.Kind
	entry.Namespace = u.Namespace
	entry.Name = u.Name
	entry.Target = u.Target.String()
	if broken := lists.Filter(gaps, evaluate.Gap.IsBrokenBuild); len(broken) > 0 {
		// A unit that does not build may lack a download too, which is the lesser problem.
		isFault := func(g evaluate.Gap) bool { return g.Cause.FailsForReal() || g.IsAtUnreadableFile() }
		entry.Reason, entry.FailsToBuild = broken[max(0, slices.IndexFunc(broken, isFault))].Reason, true
	} else if len(gaps) > 0 {
		entry.Reason = mainGap(gaps).Reason
	} else if u.Kind == string(discover.Manifests) {
		entry.Name = path.Dir(u.Name) // readable files are listed by their folder
	}
	return entry
}

// renderState returns the flags of a unit's entry. Skipped means that what was not rendered was left out
// on purpose, or cannot affect machines. Without a base to compare with, only rendered output counts as changed.
func renderState(u *targets.Unit, gaps []evaluate.Gap, change *pipeline.Change) check.Unit {
	if len(gaps) == 0 {
		if u.Pending { // Its output was not needed.
			return check.Unit{Changed: u.Changed() && change.HasBase(), Skipped: true}
		}
		return check.Unit{Changed: u.Changed(), Rendered: true}
	}

	gap := mainGap(gaps)
	excludedByUser := gap.Excluded
	gapIsHarmless := !gap.Changed && !gap.Blocks()
	isPartlyRendered := len(u.Objects) > 0
	onlyRenderedPartChanges := u.Changed() && gapIsHarmless && isPartlyRendered
	switch {
	case onlyRenderedPartChanges:
		return check.Unit{Changed: true, Rendered: true, Skipped: excludedByUser}
	case gap.Changed && change.HasBase():
		return check.Unit{Changed: true, Skipped: excludedByUser || !gap.Blocks()}
	}
	return check.Unit{Skipped: excludedByUser}
}

// mainGap returns the first gap that may hide a rollout, or else the first of all.
func mainGap(gaps []evaluate.Gap) evaluate.Gap {
	return gaps[max(0, slices.IndexFunc(gaps, evaluate.Gap.Blocks))]
}
