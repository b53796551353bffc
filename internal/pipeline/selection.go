package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// SelectsNothing reports whether the paths that the user named contain no unit, manifest or values
// file, changed or not. It is false if only the base has some, because their removal is evaluated.
func (c *Change) SelectsNothing() bool {
	if c.head.Plain != nil {
		return false // a stream has no paths
	}
	if c.comparesRevisions && c.base.selectsInput() {
		return false
	}
	return !c.head.selectsInput()
}

// SelectsFile reports whether the named paths hold a wanted file, in either revision.
func (c *Change) SelectsFile(wanted func(tree *revision.Tree, name string) bool) bool {
	graphs := c.head.Graphs
	if c.comparesRevisions {
		graphs = slices.Concat(graphs, c.base.Graphs)
	}

	for _, g := range graphs {
		for _, name := range g.Tree.Files(".") {
			if g.Selected(name) && wanted(g.Tree, name) {
				return true
			}
		}
	}
	return false
}

func (s *Side) selectsInput() bool {
	if len(s.Selected()) > 0 {
		return true
	}
	return slices.ContainsFunc(s.Graphs, selectsManifest) || len(s.UnreadValues()) > 0
}

// selectsManifest reports whether a selected file contains a Kubernetes object of any kind.
func selectsManifest(g *render.Graph) bool {
	for _, name := range g.Tree.Files(".") {
		if !g.Selected(name) {
			continue
		}
		if file := g.Manifests(name); file != nil && file.Stats.Documents > 0 {
			return true
		}
	}
	return false
}
