package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markNotApplied handles a file such as pools/a.yaml, if pools/kustomization.yaml does not list it. Its
// objects are not compared. If it has machines, it gets a gap: whoever edits the file may believe that it
// is applied, and beside a kustomization that no controller builds, it may really be.
func (g *Graph) markNotApplied(u *Unit) {
	n := u.node
	file := n.candidate.File

	var gap Gap
	if isInFolderOfController := len(g.claims.claimingFolderOf(file)) > 0; isInFolderOfController {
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
	// A plugin that names the file may apply it.
	if n.Content.Has(manifest.Clusters|manifest.Machines) && !g.fileUsage().named[file] {
		u.Gaps = []Gap{gap}
	}
}

// isUndelivered reports whether a manifest or kustomization lies in the folder of another unit, which
// does not apply it.
func (g *Graph) isUndelivered(n *node) bool {
	file := n.candidate.File
	switch {
	case n.candidate.Kind != discover.Manifests && n.candidate.Kind != discover.Kustomize:
		return false
	case len(g.claims.claimingFolderOf(file)) == 0 && !n.candidate.Unlisted:
		return false
	case file == "", slices.Contains(g.Paths, file), g.Kustomization != "": // the user gave it
		return false
	}
	return true
}
