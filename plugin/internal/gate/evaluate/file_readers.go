package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
)

// A changed file passes or fails with the units that read it. A values file of a HelmRelease, for example,
// is Evaluated if the chart was rendered, and Unaccounted if the chart is missing and may have pools.

// readerDisposition is the disposition that a changed file gets from a unit that reads it.
type readerDisposition struct {
	disposition Disposition
	reason      string
}

// fileUse says how units read a changed file. It is the zero value if none does.
type fileUse struct {
	// reader is the strictest disposition that a unit gives the file, or nil if none gives it one.
	reader *readerDisposition
	// These say whether the file is read by a unit that reaches a cluster, and by one that does not.
	byAppliedUnit, byUnappliedUnit bool
}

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
		use.reader = stricterReader(use.reader, readerDisposition{changedGap.Disposition, "it belongs to " + unitChange(*changedGap).Title()})
	case u.NotApplied: // its objects are not compared
	case u.Kind == string(discover.Template):
		use.reader = stricterReader(use.reader, readerDisposition{NoEffect, "the file is a template of another tool, and was only added or moved"})
	default:
		use.reader = stricterReader(use.reader, readerDisposition{Evaluated, "its objects are compared"})
	}
	return use
}

// findFileUses says how the units of both sides read each changed file.
func findFileUses(change *pipeline.Change, gaps []Gap) map[string]fileUse {
	if len(change.Files) == 0 {
		return nil
	}

	changedGaps := strictestChangedGaps(gaps)
	uses := map[string]fileUse{}
	for _, u := range headAndBaseUnits(change) {
		changedGap := cmp.Or(changedGaps[u], changedGaps[u.OtherSide])
		names := u.InputFiles
		if changedGap != nil && isControllerManaged(u) { // the edit may be in the Flux or Argo CD object itself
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

// strictestChangedGaps picks one changed gap for each unit that has any. A lower disposition is stricter.
func strictestChangedGaps(gaps []Gap) map[*target.Unit]*Gap {
	byUnit := map[*target.Unit]*Gap{}
	for i := range gaps {
		g := &gaps[i]
		if known := byUnit[g.Unit]; g.Changed && (known == nil || g.Disposition < known.Disposition) {
			byUnit[g.Unit] = g
		}
	}
	return byUnit
}

// accountsForFile reports whether a unit that reads a changed file tells what the change of that file does.
func accountsForFile(change *pipeline.Change, u *target.Unit, name string) bool {
	// A script may still install a values file that the change removes from the setting `releases`.
	wasDeclared := u.IsDeclared() && slices.Contains(change.Units.Base, u)
	if wasDeclared && change.Files[name].InHead() {
		return false
	}
	// A variant only tries a chart with a file that looks like its values.
	return !isVariantWith(u, name) || variantShowsEdit(u)
}

// readerOrder puts first what a user most needs to know about a file that several units read.
var readerOrder = []Disposition{Unaccounted, Excluded, Evaluated, NoEffect}

func stricterReader(known *readerDisposition, other readerDisposition) *readerDisposition {
	if known != nil && slices.Index(readerOrder, known.disposition) <= slices.Index(readerOrder, other.disposition) {
		return known
	}
	return &other
}
