package gaps

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// isFatal reports whether a failure to render ends the run with an error. A change that breaks a
// kustomization gets one, since Flux or Argo CD would fail too. A kustomization that was broken before must
// not stop every later check, so it is only reported as not rendered.
func (f *finder) isFatal(g Gap) bool {
	u := g.Unit
	isStream := u.File == "" && u.Name == "" // plain manifests, which have no build to break
	failsInClusterToo := g.Cause.FailsForReal()
	switch {
	case g.Excluded, g.LeavesOutputUsable():
		return false
	case f.change.KustomizeFlagGiven && u.Kind == string(discover.Kustomize):
		return true // With -k, the user has asked for exactly this build.
	case g.Cause == render.NamelessObject && f.userNamed(g.File):
		// An object without a name may be a patch, but not in a file that the user passed as a manifest.
		return true
	case !g.Changed:
		return false
	case u.InBothRevisions() && !isStream:
		renderedBefore := !failedToRender(u.BaseVersion())
		return failsInClusterToo && renderedBefore
	case failsInClusterToo && f.breaksExistingDefinition(u):
		return true
	case failsInClusterToo && u.Kind == manifest.ApplicationSet.Kind:
		_, editsBrokenFile := f.change.Files[g.File]
		return editsBrokenFile
	}
	return pipeline.IsFatalGap(u.Unit, g.Gap) // There is no earlier version to compare with.
}

// failedToRender reports whether a unit's render failed. A failure that happens only here, for lack of values, counts
// too.
func failedToRender(u *target.Unit) bool {
	return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return gap.Cause.Fails() })
}

// breaksExistingDefinition reports whether a folder does not build, and had a Flux or Argo CD object in the base.
// The Kustomization flux-system, for example, is defined in the folder that it applies. Once that folder
// is broken, the Kustomization is not seen, and the folder looks new.
func (f *finder) breaksExistingDefinition(u *target.Unit) bool {
	if !u.FailsToBuild() {
		return false
	}
	return slices.ContainsFunc(f.change.Units.Base, func(old *target.Unit) bool { return u.HidesDefinition(old.Unit) })
}

// errorFor returns the error for a fatal gap, and adds whether the change breaks an existing unit.
func (f *finder) errorFor(u *target.Unit, gap render.Gap) error {
	err := pipeline.Fault(u.Unit, gap)
	existed := u.InBothRevisions() || f.breaksExistingDefinition(u)
	if existed && gap.Cause.FailsForReal() && gap.Kind != render.LimitReached {
		err.Problem += "; the change does not build" + repairHint(u, gap)
	}
	if _, isIgnorable := ignorableInBothRevisions(u, gap); isIgnorable && f.mayBeTemplateFolder(u) {
		err.Problem += "; " + IgnoreUndelivered(u.Name)
	}
	return err
}

// repairHint returns the advice that ends a build error, or "" if the error's position already shows what to edit. The
// gap's own advice does not fit a unit that built before, because ignoring a file or dropping an entry would hide or
// delete its pools.
func repairHint(u *target.Unit, gap render.Gap) string {
	if missing, ok := errors.AsType[*render.MissingFileError](gap.Err); ok {
		if u.Graph().GitIgnores(missing.Name) { // It is often a secret, which must not be committed.
			return "; git ignores that file, so deliver its objects in another way"
		}
		return "; correct the path, or add the file"
	}
	if gap.Cause == render.RejectsValues && u.Definition != nil {
		return "; look for a missing, misspelled or invalid value in " + u.Definition.Origin.File + " and the values that it refers to"
	}
	return ""
}

// mayBeTemplateFolder reports whether a broken kustomization may be a skeleton that is never applied: the
// repository uses Flux or Argo CD, but none of their objects refers to this folder.
func (f *finder) mayBeTemplateFolder(u *target.Unit) bool {
	isUnreferenced := u.Kind == string(discover.Kustomize)
	mayBeEntryPoint := u.Name == "." || u.Content.Has(manifest.Definitions) // the root, or it has Flux or Argo CD objects
	if !isUnreferenced || mayBeEntryPoint {
		return false
	}
	if f.breaksExistingDefinition(u) {
		return false
	}
	return slices.ContainsFunc(f.change.Units.Head, (*target.Unit).IsControllerManaged)
}

func (f *finder) userNamed(file string) bool {
	return f.change.IsNamedFile != nil && f.change.IsNamedFile(file)
}

// recordError stores a build error, unless an earlier one is stored.
func (f *finder) recordError(err error) {
	if f.buildErr == nil {
		f.buildErr = err
	}
}
