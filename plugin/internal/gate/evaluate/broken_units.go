package evaluate

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A unit that does not build has no output to compare, so its change normally fails the gate. That would
// also block a commit that corrects "map.yml" to "map.yaml" in the kustomization of an application. This
// file recognizes the broken units whose files show that they have nothing to do with machines.

// isBrokenWithoutMachines reports whether a kustomization or folder does not build, but all its files
// are available on both sides, and contain nothing machine-related and no changed unit.
func (f *gapFinder) isBrokenWithoutMachines(g Gap) bool {
	if !f.change.ComparesRevisions() {
		return false
	}
	if !g.Cause.FailsForReal() && !f.isMissingOnBothSides(g.Unit, g.Gap) { // it may build in Flux or Argo CD
		return false
	}
	if !inBothRevisions(g.Unit) && slices.Contains(f.change.Units.Head, g.Unit) {
		return false // the change adds something that does not build
	}
	for _, u := range []*target.Unit{g.Unit, g.Unit.OtherSide} {
		if u != nil && !f.provablyHasNoMachines(u) {
			return false
		}
	}
	return true
}

// losesAddOnFolder reports whether the change removes the folder of a unit that stays, and that
// delivered nothing machine-related. Objects that pools or units refer to are accounted for one by one.
func (f *gapFinder) losesAddOnFolder(g Gap) bool {
	if g.Kind != render.FolderRemoved || !inBothRevisions(g.Unit) {
		return false
	}
	return !f.mayHaveDeliveredMachines(g.Unit.OtherSide)
}

// mayHaveDeliveredMachines looks at a unit of the base, and at all units that it defines.
func (f *gapFinder) mayHaveDeliveredMachines(old *target.Unit) bool {
	if old.Pending || target.MayHidePools(old.Unit) {
		return true // its output is not fully known
	}
	for _, o := range old.Objects {
		if f.affectsMachines(o.Object) {
			return true
		}
	}
	return slices.ContainsFunc(old.Children, f.mayHaveDeliveredMachines)
}

// provablyHasNoMachines judges one side of a unit by its source files, since it may have no output.
func (f *gapFinder) provablyHasNoMachines(u *target.Unit) bool {
	if u.Pending || u.Content.Has(manifest.Clusters|manifest.Machines) {
		return false
	}
	if f.mayHaveLostFile(u) || target.DropsChild(u) {
		return false
	}
	for _, gap := range u.Gaps {
		if !gap.Cause.FailsForReal() && !f.isMissingOnBothSides(u, gap) && !isExcusedPart(u, gap) {
			return false // some input is not available
		}
	}
	for _, name := range u.InputFiles {
		if path.Base(name) == discover.ChartFile {
			return false // a chart's templates may compute any object
		}
		if file, changed := f.change.Files[name]; changed && file.Content().Has(manifest.Definitions) {
			return false
		}
	}
	return true
}

// isExcusedPart reports whether a gap is a remote part that --unrelated excuses on the side that builds.
func isExcusedPart(u *target.Unit, gap render.Gap) bool {
	if gap.StopsBuild() || gap.Name == "" || !inBothRevisions(u) {
		return false
	}
	return gap.Excluded || slices.ContainsFunc(u.OtherSide.Gaps, func(other render.Gap) bool { return other.Excluded && other.Name == gap.Name })
}

// mayHaveLostFile reports whether a unit that the change repairs lacks a file in the base, and the
// shallow clone ends before the last commit at which it built. The repair may then prune or replace the
// objects of that file.
func (f *gapFinder) mayHaveLostFile(u *target.Unit) bool {
	for _, repair := range f.change.Repairs {
		if repair.Search == pipeline.CloneEnds && repair.Unit.SameAs(u.Unit) {
			return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return u.LacksFile(gap) })
		}
	}
	return false
}

// isMissingOnBothSides reports whether a gap is a file that neither revision has, and that therefore
// contains nothing. It is false for a file that the change itself names by mistake.
func (f *gapFinder) isMissingOnBothSides(u *target.Unit, gap render.Gap) bool {
	switch {
	case !u.LacksFile(gap):
		return false
	case slices.Contains(f.change.Units.Base, u):
		return true
	case !inBothRevisions(u):
		return false
	case !isControllerManaged(u):
		return false // without a controller, a script may generate the file before the build
	}
	return slices.ContainsFunc(u.OtherSide.Gaps, func(old render.Gap) bool { return old.Name == gap.Name })
}
