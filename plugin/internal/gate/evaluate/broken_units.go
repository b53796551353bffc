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

// A kustomization that does not build has no output to compare, so its change normally fails the gate. That
// would also block a commit that corrects "map.yml" to "map.yaml" in the kustomization of an application. This
// file lets such a change pass if the source files show that it has nothing to do with machines.
//
// Below, the unit is that kustomization, and each of its gaps is one reason why it was not fully built.

// isBrokenWithoutMachines reports whether a kustomization or folder does not build, but all its files
// are available in both revisions, and contain nothing machine-related and no changed HelmRelease or the like.
func (f *gapFinder) isBrokenWithoutMachines(g Gap) bool {
	if !f.change.ComparesRevisions() {
		return false
	}
	if f.mayBuildInCluster(g.Unit, g.Gap) {
		return false
	}
	if !inBothRevisions(g.Unit) && slices.Contains(f.change.Units.Head, g.Unit) {
		return false // the change adds something that does not build
	}
	otherRevision := g.Unit.OtherSide
	return f.provablyHasNoMachines(g.Unit) && (otherRevision == nil || f.provablyHasNoMachines(otherRevision))
}

// mayBuildInCluster reports whether Flux or Argo CD may have the input that is lacking here.
func (f *gapFinder) mayBuildInCluster(u *target.Unit, gap render.Gap) bool {
	return !gap.Cause.FailsForReal() && !f.isNonexistentFile(u, gap)
}

// provablyHasNoMachines judges one revision of a unit by its source files, since it may have no output.
func (f *gapFinder) provablyHasNoMachines(u *target.Unit) bool {
	if u.Pending || u.Content.Has(manifest.Clusters|manifest.Machines) {
		return false
	}
	if f.missingFileMayHaveBeenApplied(u) {
		return false
	}
	if target.DropsChild(u) {
		return false // it defines a release with pools, which the other revision lacks
	}
	for _, gap := range u.Gaps {
		if f.mayBuildInCluster(u, gap) && !isExcludedRemotePart(u, gap) {
			return false // some input is not available
		}
	}
	for _, name := range u.InputFiles {
		if path.Base(name) == discover.ChartFile {
			return false // a chart's templates may compute any object
		}
		if file, changed := f.change.Files[name]; changed && file.Content().Has(manifest.Definitions) {
			return false // an edited HelmRelease, Kustomization or Application may deliver anything
		}
	}
	return true
}

// isExcludedRemotePart reports whether a gap is a remote part that --unrelated excuses in the revision that builds.
func isExcludedRemotePart(u *target.Unit, gap render.Gap) bool {
	if gap.StopsBuild() || gap.Name == "" || !inBothRevisions(u) {
		return false
	}
	return gap.Excluded || slices.ContainsFunc(u.OtherSide.Gaps, func(other render.Gap) bool { return other.Excluded && other.Name == gap.Name })
}

// missingFileMayHaveBeenApplied reports whether a unit that the change repairs lacks a file in the base, and the
// shallow clone ends before the last commit at which it built. The repair may then prune or replace the
// objects of that file.
func (f *gapFinder) missingFileMayHaveBeenApplied(u *target.Unit) bool {
	for _, repair := range f.change.Repairs {
		if repair.Search == pipeline.CloneEnds && repair.Unit.SameAs(u.Unit) {
			return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return u.LacksFile(gap) })
		}
	}
	return false
}

// isNonexistentFile reports whether a gap is a file that neither revision has, and that therefore
// contains nothing. It is false for a file that the change itself names by mistake.
func (f *gapFinder) isNonexistentFile(u *target.Unit, gap render.Gap) bool {
	switch {
	case !u.LacksFile(gap):
		return false
	case slices.Contains(f.change.Units.Base, u):
		return true // the reference was already dangling before the change
	case isAddedUnit(u):
		return false
	case !isControllerManaged(u):
		return false // without a controller, a script may generate the file before the build
	}
	return slices.ContainsFunc(baseVersionOf(u).Gaps, func(old render.Gap) bool { return old.Name == gap.Name })
}
