package gaps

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
func (f *finder) isBrokenWithoutMachines(g Gap) bool {
	if !f.change.ComparesRevisions() {
		return false
	}
	if g.Unit.Kind == manifest.ApplicationSet.Kind {
		return false // Its existing Applications keep syncing, and their charts may contain anything.
	}
	if !f.failsInClusterToo(g.Unit, g.Gap) {
		return false
	}
	if !g.Unit.InBothRevisions() && slices.Contains(f.change.Units.Head, g.Unit) {
		return false // the change adds something that does not build
	}
	otherRevision := g.Unit.OtherSide
	return f.provablyHasNoMachines(g.Unit) && (otherRevision == nil || f.provablyHasNoMachines(otherRevision))
}

// failsInClusterToo reports whether Flux or Argo CD are known to fail as well. Otherwise the gap may be an
// input that only they have, such as a remote base, which can contain anything.
func (f *finder) failsInClusterToo(u *target.Unit, gap render.Gap) bool {
	hasInvalidInput := gap.Cause.FailsForReal()
	return hasInvalidInput || f.isOldDanglingReference(u, gap)
}

// provablyHasNoMachines reports whether one revision of a unit is certain to deliver no machines. It goes by the
// source files, since the unit may have no output.
func (f *finder) provablyHasNoMachines(u *target.Unit) bool {
	buildWasNotTried := u.Pending
	if buildWasNotTried || u.Content.Has(manifest.Clusters|manifest.Machines) {
		return false
	}
	if target.DropsChild(u) {
		return false // it defines a release with pools, which the other revision lacks
	}
	for _, gap := range u.Gaps {
		hidesNothing := f.failsInClusterToo(u, gap) || isExcludedRemotePart(u, gap)
		if !hidesNothing {
			return false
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
	namesChartOrURL := gap.Name != ""
	isSkippedRemotePart := namesChartOrURL && !gap.StopsBuild() // the rest of the unit builds without it
	if !isSkippedRemotePart || !u.InBothRevisions() {
		return false
	}
	return gap.Excluded || slices.ContainsFunc(u.OtherSide.Gaps, func(other render.Gap) bool { return other.Excluded && other.Name == gap.Name })
}

// mayHaveAppliedLostFile reports whether the cluster may still have the objects of a file that the base lacks:
//
//	earlier     A commit deletes a pool's file or folder, and breaks the build. The pool stays in the cluster.
//	the change  repairs the build, and so may prune or replace that pool.
//
// The last commit that built would show it, but the search has ended before that commit. Without a
// controller, only a reference to a missing file suggests that anything is left to prune.
func (f *finder) mayHaveAppliedLostFile(u *target.Unit) bool {
	endsEarly := f.searchEnded(u, pipeline.CloneEnds) || f.searchEnded(u, pipeline.LimitReached)
	return endsEarly && (u.IsControllerManaged() || slices.ContainsFunc(u.Gaps, u.LacksFile))
}

// searchEnded reports whether the search for the last build of a repaired unit had that result.
func (f *finder) searchEnded(u *target.Unit, result pipeline.Search) bool {
	return slices.ContainsFunc(f.change.Repairs, func(r pipeline.Repair) bool { return r.Search == result && r.Unit.SameAs(u.Unit) })
}

// isOldDanglingReference reports whether a gap is a reference to a file that was already missing before the
// change. It is false for a file that the change itself names by mistake.
func (f *finder) isOldDanglingReference(u *target.Unit, gap render.Gap) bool {
	switch {
	case !u.LacksFile(gap):
		return false
	case slices.Contains(f.change.Units.Base, u):
		return true // u is the revision before the change
	case u.IsAdded():
		return false
	case !u.IsControllerManaged():
		return false // without a controller, a script may generate the file before the build
	}
	return slices.ContainsFunc(u.BaseVersion().Gaps, func(old render.Gap) bool { return old.Name == gap.Name })
}
