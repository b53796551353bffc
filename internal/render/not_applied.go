package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markNotApplied handles a file such as pools/a.yaml, if pools/kustomization.yaml does not list it. Its
// objects are not compared. If it has machines, an edit of it is reported as a gap, because its author
// may believe that it is applied. If neither Flux nor Argo CD builds the folder, a script may indeed apply it.
func (g *Graph) markNotApplied(u *Unit) {
	n := u.node
	file := n.candidate.File

	var gap Gap
	if g.IsInFolderOfController(file) {
		gap = NewGap(
			"this file is not applied, because the Flux or Argo CD object that applies its folder leaves the file out",
			"if you apply the file in another way, check it by itself with -f",
		)
		gap.Extent = NothingApplied
	} else {
		gap = NewGap(
			"this file is not applied, because the kustomization in its folder does not list the file",
			"list the file under resources, or delete it, or check it by itself with -f",
		)
	}
	gap.Position = model.Position{File: g.positionFile(file)}
	gap.Digests.Inputs = n.Digests().Change
	gap.Cause = MattersIfChanged
	gap.Excluded = u.Excluded

	u.NotApplied, u.Pending = true, false
	mentionsPools := n.Content.Has(manifest.Clusters | manifest.Machines)
	// If a plugin's configuration names the file, the plugin may apply it, so the gap's text would be wrong.
	if mentionsPools && !g.fileUsage().named[file] {
		u.Gaps = []Gap{gap}
	}
}

// isUndelivered reports whether a manifest or kustomization lies in the folder of another unit, which
// does not apply it.
func (g *Graph) isUndelivered(n *node) bool {
	file := n.candidate.File
	if n.candidate.Kind != discover.Manifests && n.candidate.Kind != discover.Kustomize {
		return false
	}
	isBesideKustomization := n.candidate.Unlisted
	if !isBesideKustomization && !g.IsInFolderOfController(file) { // No unit's folder contains the file.
		return false
	}
	isGivenByUser := file == "" || slices.Contains(g.Paths, file) || g.userNamedKustomization()
	return !isGivenByUser
}

// IsInFolderOfController reports whether a Flux or Argo CD object builds a folder above the file.
func (g *Graph) IsInFolderOfController(file string) bool {
	return len(g.claims.claimingFolderOf(file)) > 0
}
