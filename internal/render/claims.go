package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// claimIndex says which top units (Flux or Argo CD objects that no other unit delivers) deliver a file
// or build from a folder, either directly or through the units below them.
type claimIndex struct{ byFile, byFolder map[string][]*node }

func newClaimIndex(definedUnits []*node) claimIndex {
	c := claimIndex{make(map[string][]*node, 2*len(definedUnits)), make(map[string][]*node, len(definedUnits))}
	add := func(index map[string][]*node, names []string, top *node) {
		for _, name := range names {
			if list := index[name]; len(list) == 0 || list[len(list)-1] != top {
				index[name] = append(list, top)
			}
		}
	}
	for _, n := range definedUnits {
		add(c.byFile, n.allDeliveredFiles(), n.top)
		add(c.byFolder, n.claimedFolders, n.top)
	}
	return c
}

// claimingFolderOf lists the top units that build from a folder above a file.
func (c claimIndex) claimingFolderOf(file string) []*node {
	var out []*node
	for dir := range revision.Ancestors(file) {
		out = append(out, c.byFolder[dir]...)
	}
	return out
}

// claimantsOf lists the top units that read the file with top's Flux or Argo CD object, or else build
// from a folder above it. The folder does not count for an Application, which is often applied by hand.
func (c claimIndex) claimantsOf(top *node) []*node {
	if top.definition.GroupKind() == manifest.Release {
		return nil
	}
	file := top.layoutRoot.candidate.File
	if readers := c.byFile[file]; len(readers) > 0 || top.definition.Group() == manifest.Application.Group {
		return readers
	}
	return c.claimingFolderOf(file)
}

// selectTopUnits keeps the candidates that no other candidate delivers. Of several that deliver each
// other, the first stays.
func (c claimIndex) selectTopUnits(candidates []*node) []*node {
	order := map[*node]int{}
	for i, n := range candidates {
		order[n] = i
	}
	return lists.Filter(candidates, func(n *node) bool {
		return !slices.ContainsFunc(c.claimantsOf(n), func(other *node) bool {
			if other == n {
				return false
			}
			return order[other] < order[n] || !slices.Contains(c.claimantsOf(other), n)
		})
	})
}

// isBootstrap reports whether a top unit is a Flux installation: a Kustomization that delivers itself,
// or a FluxInstance that syncs a source.
func (c claimIndex) isBootstrap(top *node) bool {
	if top != nil && top.id.Kind == manifest.FluxInstance.Kind {
		return top.definition.Find("spec", "sync").Exists()
	}
	return top != nil && top.id.Kind == manifest.Kustomization.Kind && slices.Contains(c.byFile[top.layoutRoot.candidate.File], top)
}
