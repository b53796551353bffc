package render

import (
	"errors"
	"io/fs"
	"os"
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
	return u.node != nil && u.node.lastGoodBuild == nil && u.node.failsToBuild()
}

// HidesDefinition reports whether u is a folder that fails to build, and that defines the unit other in
// the other revision. other then only seems to be missing from u's revision.
func (u *Unit) HidesDefinition(other *Unit) bool {
	n := other.node
	switch {
	case n == nil, !n.isTopUnit():
		return false
	case u.node == nil, u.Definition != nil:
		return false
	case n.rootFile() != u.node.candidate.File:
		return false
	}
	return u.FailsToBuild() || u.IsUnbuilt()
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
	case n.isDiscovered() && n.candidate.Kind != discover.Kustomize && n.candidate.Kind != discover.Manifests:
		return false // a script may run a chart or template with other inputs
	case slices.ContainsFunc(n.revisions, func(r Revision) bool { return r.Given }):
		return false // it reads a branch of another repository, which has its own history
	case n.lacksBuildFolder():
		return true
	case slices.ContainsFunc(n.output.stops, Stop.IsCertain):
		return true
	}
	return slices.ContainsFunc(n.output.Gaps, n.stopsRealTool)
}

// lacksBuildFolder reports whether the path of the Flux or Argo CD object is missing for the real tool too.
func (n *node) lacksBuildFolder() bool {
	return slices.Contains(n.owned.searchPaths, n.missingFolder) && n.isMissingForRealTool(n.missingFolder)
}

// stopsRealTool reports whether the real tool would stop at a gap of the output.
func (n *node) stopsRealTool(gap Gap) bool {
	if missing, ok := errors.AsType[*MissingFileError](gap.Err); ok {
		return n.isMissingForRealTool(missing.Name)
	}
	if !gap.Cause.FailsForReal() || errors.Is(gap.Err, tree.ErrLimit) {
		return false
	}

	g := n.Graph
	file := g.Manifests(gap.File)
	if hasSyntaxError := file != nil && file.Err != nil && !file.Template; hasSyntaxError {
		return true
	}
	// Any other fault may come from a file that only this clone lacks.
	return !n.partialSource && !slices.ContainsFunc(g.Tree.Submodules(), g.Tree.Needed)
}

// isMissingForRealTool reports whether the real tool also lacks a path that the revision lacks.
func (n *node) isMissingForRealTool(name string) bool {
	g := n.Graph
	switch {
	case n.partialSource, !fs.ValidPath(name), revision.WithinAny(name, g.Tree.Submodules()):
		return false
	case n.isDefined():
		return true // Flux and Argo CD see only what is committed
	}
	// Without a controller, the build may run in a checkout that has the files that git ignores.
	return !g.gitIgnores(name)
}

type ignoredKey string

func (g *Graph) gitIgnores(name string) bool {
	if g.GitDir == "" {
		return false
	}
	return OncePerGraph(g, ignoredKey(name), func() bool {
		// check-ignore fails if no name is ignored. The user's global ignore file must not count.
		ignored, _ := git.Run(g.ctx, g.GitDir, "-c", "core.excludesFile="+os.DevNull, "check-ignore", "--no-index", "--", name, name+"/")
		return ignored != ""
	})
}
