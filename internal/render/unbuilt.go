package render

import (
	"errors"
	"io/fs"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// A build that fails here may still succeed in the real tool: Flux, Argo CD or kustomize in production.
// If a kustomization lists a file that was never committed, Flux fails too, and has applied nothing of that
// commit. If the file is in a submodule that this clone lacks, Flux may have applied everything. This file
// tells the two apart.

// MissingFileError marks the gap for a resource that a kustomization lists and the
// revision lacks.
type MissingFileError struct {
	// Name is the path in the revision.
	Name string
}

func (e *MissingFileError) Error() string { return e.Name + " does not exist" }

// FailsToBuild reports whether a unit fails in a way that stops the real tool too, so that nothing
// of it was applied.
func (u *Unit) FailsToBuild() bool {
	if u.node == nil {
		return false
	}
	usesOutputOfEarlierCommit := u.node.lastGoodBuild != nil
	return !usesOutputOfEarlierCommit && u.node.failsToBuild()
}

// HidesDefinition reports whether other, a unit of the other revision, only seems to be missing from
// u's revision. For example, u is the folder clusters/prod, whose kustomization.yaml is broken, and other is
// a Flux Kustomization that this folder defines when it builds.
func (u *Unit) HidesDefinition(other *Unit) bool {
	isPlainFolder := u.node != nil && u.Definition == nil
	if !isPlainFolder || other.node == nil {
		return false
	}
	definesOther := other.node.isTopUnit() && other.node.rootFile() == u.node.candidate.File
	return definesOther && (u.FailsToBuild() || u.IsUnbuilt())
}

// LacksFile reports whether a gap of a unit stands for a file that the real tool lacks too.
func (u *Unit) LacksFile(gap Gap) bool {
	return u.node != nil && u.node.isMissingFileGap(gap)
}

func (n *node) isMissingFileGap(gap Gap) bool {
	missing, ok := errors.AsType[*MissingFileError](gap.Err)
	return ok && n.isMissingForRealTool(missing.Name)
}

// failsToBuild reports whether the real tool fails on the unit: its folder is missing, it has a fault
// that certainly stops the tool, or a part is broken.
func (n *node) failsToBuild() bool {
	switch {
	case !n.isRendered():
		return false
	case n.isLooseChartOrTemplate():
		return false // a script may run it with other inputs
	case n.readsBranchOfOtherRepository():
		return false // that branch has its own history
	case n.lacksBuildFolder():
		return true
	case slices.ContainsFunc(n.output.stops, Stop.IsCertain):
		return true
	}
	return slices.ContainsFunc(n.output.Gaps, n.stopsRealTool)
}

// isLooseChartOrTemplate is true for one that was found among the files, and not through a Flux or Argo CD object.
func (n *node) isLooseChartOrTemplate() bool {
	return n.isDiscovered() && n.candidate.Kind != discover.Kustomize && n.candidate.Kind != discover.Manifests
}

func (n *node) readsBranchOfOtherRepository() bool {
	return slices.ContainsFunc(n.revisions, func(r Revision) bool { return r.Given })
}

// lacksBuildFolder reports whether the path of the Flux or Argo CD object is missing for the real tool too.
func (n *node) lacksBuildFolder() bool {
	isMissingHere := slices.Contains(n.owned.searchPaths, n.missingFolder)
	return isMissingHere && n.isMissingForRealTool(n.missingFolder)
}

// stopsRealTool reports whether the real tool would stop at a gap of the output.
func (n *node) stopsRealTool(gap Gap) bool {
	if missing, ok := errors.AsType[*MissingFileError](gap.Err); ok {
		return n.isMissingForRealTool(missing.Name)
	}
	exceedsOurParserLimit := errors.Is(gap.Err, tree.ErrLimit)
	if !gap.Cause.FailsForReal() || exceedsOurParserLimit {
		return false
	}

	g := n.Graph
	file := g.Manifests(gap.File)
	if file != nil && file.Err != nil && !file.Template { // The file has a syntax error.
		return true
	}
	// Any other fault may come from a file that only this clone lacks.
	realToolHasMoreFiles := n.partialSource || slices.ContainsFunc(g.Tree.Submodules(), g.Tree.Needed)
	return !realToolHasMoreFiles
}

// isMissingForRealTool reports whether the real tool also lacks a path that the revision lacks.
func (n *node) isMissingForRealTool(name string) bool {
	g := n.Graph
	switch {
	case n.partialSource:
		return false // the real source has more files, as with spec.include of a GitRepository
	case !fs.ValidPath(name), revision.WithinAny(name, g.Tree.Submodules()):
		return false // the path leads out of this clone
	case n.isDefined():
		return true // Flux and Argo CD see only what is committed
	}
	// Without a controller, the build may run in a checkout that has the files that git ignores.
	return !g.GitIgnores(name)
}

type ignoredKey string

// GitIgnores reports whether the repository's own rules ignore a path.
func (g *Graph) GitIgnores(name string) bool {
	if g.GitDir == "" {
		return false
	}
	return OncePerGraph(g, ignoredKey(name), func() bool {
		// check-ignore fails if no name is ignored. The user's global ignore file must not count.
		ignored, _ := git.Run(g.ctx, g.GitDir, "-c", "core.excludesFile=", "check-ignore", "--no-index", "--", name, name+"/")
		return ignored != ""
	})
}
