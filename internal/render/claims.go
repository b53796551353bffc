package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// claimIndex says which Flux or Argo CD objects apply a file, or build from a folder.
//
// Scanning a repository finds every such object, also those that another one applies:
//
//	root/flux.yaml    Kustomization "parent", with path: ./units
//	units/pools.yaml  Kustomization "pools"
//
// "pools" must be rendered only as a child of "parent", which may patch it. So "parent" claims
// units/pools.yaml, and is the only top unit. What a child applies is listed under its top unit.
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
		add(c.byFile, n.allDeliveredFiles(), n.topUnit)
		add(c.byFolder, n.claimedFolders, n.topUnit)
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
		return nil // it is declared in this program's settings, which nothing applies
	}
	file := top.rootFile()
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
	isTopUnit := func(n *node) bool {
		for _, claimant := range c.claimantsOf(n) {
			if claimant == n {
				continue
			}
			isFirstOfCycle := order[n] <= order[claimant] && slices.Contains(c.claimantsOf(claimant), n)
			if !isFirstOfCycle {
				return false
			}
		}
		return true
	}
	return lists.Filter(candidates, isTopUnit)
}

// isApplied reports whether a Flux or Argo CD object applies a file.
func (c claimIndex) isApplied(file string) bool { return len(c.byFile[file]) > 0 }

// isBootstrap reports whether a top unit is a Flux installation: a Kustomization that applies its own
// file, or a FluxInstance that syncs a source.
func (c claimIndex) isBootstrap(top *node) bool {
	if top == nil {
		return false
	}
	switch top.id.Kind {
	case manifest.FluxInstance.Kind:
		return top.definition.Find("spec", "sync").Exists()
	case manifest.Kustomization.Kind:
		return slices.Contains(c.byFile[top.rootFile()], top)
	}
	return false
}
