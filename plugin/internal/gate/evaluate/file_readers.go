package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
)

// A changed file inherits the result of the charts, kustomizations and releases (units) that read it. The
// values file of a HelmRelease is Evaluated if the chart was rendered. If the chart could not be downloaded,
// the release has a Gap in place of its output, and the file passes or fails with that gap.

// findFileUses says how the units of the base and the head read each changed file.
func findFileUses(change *pipeline.Change, gaps []Gap) map[string]fileUse {
	if len(change.Files) == 0 {
		return nil
	}

	changedGaps := strictestChangedGaps(gaps)
	uses := map[string]fileUse{}
	for _, u := range change.Units.HeadAndBase() {
		changedGap := cmp.Or(changedGaps[u], changedGaps[u.OtherSide]) // in either revision
		names := u.InputFiles
		if changedGap != nil && u.IsControllerManaged() { // the edit may be in the Flux or Argo CD object itself
			names = append(slices.Clip(names), u.Position().File)
		}
		for _, name := range names {
			if _, changed := change.Files[name]; changed && accountsForFile(change, u, name) {
				uses[name] = uses[name].with(u, changedGap)
			}
		}
	}
	return uses
}

// inheritedDisposition is the disposition that a changed file gets from a unit that reads it.
type inheritedDisposition struct {
	disposition Disposition
	reason      string
}

// fileUse says how units read a changed file. It is the zero value if none does.
type fileUse struct {
	// inherited is the strictest disposition that a unit gives the file, or nil if none gives it one.
	inherited *inheritedDisposition
	// These say whether the file is read by a unit that reaches a cluster, and by one that does not.
	byAppliedUnit, byUnappliedUnit bool
}

func (use fileUse) inherits(d Disposition) bool {
	return use.inherited != nil && use.inherited.disposition == d
}

// onlyByUnappliedUnits is true for a manifest that the kustomization in its folder does not list.
func (use fileUse) onlyByUnappliedUnits() bool { return use.byUnappliedUnit && !use.byAppliedUnit }

// with adds a unit that reads the file. changedGap is nil unless a part of the unit that was not
// rendered changes.
func (use fileUse) with(u *target.Unit, changedGap *Gap) fileUse {
	if u.NotApplied {
		use.byUnappliedUnit = true
	} else {
		use.byAppliedUnit = true
	}

	switch {
	case changedGap != nil:
		return use.inheriting(dispositionOfGap(*changedGap), "it belongs to "+unitEntryForGap(*changedGap).Title())
	case u.NotApplied:
		return use // Its objects are not compared, so it has no result to pass on.
	case u.Kind == string(discover.Template): // Jinja or the like; an edit would be a changed gap.
		return use.inheriting(NoEffect, "the file is a template of another tool, and was only added or moved")
	}
	return use.inheriting(Evaluated, "its objects are compared")
}

// strictestChangedGaps picks one changed gap for each unit that has any.
func strictestChangedGaps(gaps []Gap) map[*target.Unit]*Gap {
	byUnit := map[*target.Unit]*Gap{}
	for i := range gaps {
		g := &gaps[i]
		if known := byUnit[g.Unit]; g.Changed && (known == nil || dispositionOfGap(*g).isStricterThan(dispositionOfGap(*known))) {
			byUnit[g.Unit] = g
		}
	}
	return byUnit
}

// accountsForFile reports whether a unit that reads a changed file tells what the change of that file does.
func accountsForFile(change *pipeline.Change, u *target.Unit, name string) bool {
	// The setting `releases` tells us which charts the user's scripts install. If a change drops an entry
	// but keeps its values file, the script may still install it. So only the head's entries speak for the file.
	isOldReleasesEntry := u.IsDeclared() && slices.Contains(change.Units.Base, u)
	if isOldReleasesEntry && change.Files[name].InHead() {
		return false
	}
	// A variant is a trial render of a chart with a file that looks like its values. The guess counts only
	// if the output has pools, and the chart evaluates the edited values.
	if u.IsVariantWith(name) {
		return u.VariantShowsEdit()
	}
	return true
}

// inheritancePriority puts first what a user most needs to know about a file that several units read.
var inheritancePriority = []Disposition{Unaccounted, Excluded, Evaluated, NoEffect}

// inheriting gives the file a disposition, unless it has one of the same or a higher priority.
func (use fileUse) inheriting(d Disposition, reason string) fileUse {
	if use.inherited == nil || slices.Index(inheritancePriority, d) < slices.Index(inheritancePriority, use.inherited.disposition) {
		use.inherited = &inheritedDisposition{disposition: d, reason: reason}
	}
	return use
}
