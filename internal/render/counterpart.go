package render

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The nodes of a Graph are the units of one revision, and form trees:
//
//	clusters/eu/kustomization.yaml   discovered among the files; the rootFile of all below it
//	  Kustomization flux-system      defined by a Flux object; the topUnit of all below it
//	    Kustomization apps           defined too

// renderCounterpart finds and renders the unit of g that corresponds to a unit of another revision. It
// returns nil if there is none.
func (g *Graph) renderCounterpart(original *node) (*node, error) {
	// Complete renders the unit. That may reveal a value that the unit reads, and then it must be rendered again.
	for range maxRounds {
		n := g.counterpart(original)
		if n == nil || n.isRendered() {
			return n, nil
		}
		if err := g.Complete([]*Unit{{node: n}}); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

// counterpart returns the unit of g that is the same as original, or nil unless there is exactly one.
//
// A name is not enough, since each cluster of a repository may have a Kustomization "apps". So the
// ancestors and the root file must match too. But if a kustomization.yaml is broken in one revision, the
// same units are discovered from another root file. So one in a folder above or below is the second choice.
func (g *Graph) counterpart(original *node) *node {
	sameDefinitions := lists.Filter(slices.Concat(g.discovered, g.defined), original.hasSameDefinitions)
	found := lists.Filter(sameDefinitions, func(n *node) bool { return n.rootFile() == original.rootFile() })
	if len(found) == 0 && original.isDefined() {
		found = lists.Filter(sameDefinitions, original.hasNestedRoot)
	}

	if len(found) != 1 {
		return nil
	}
	return found[0]
}

// hasSameDefinitions reports whether two nodes have equal ids, and so do their ancestors up to the top unit.
func (n *node) hasSameDefinitions(other *node) bool {
	switch {
	case n.id != other.id, n.destination != other.destination:
		return false
	case n.isDiscovered(), other.isDiscovered():
		return n.isDiscovered() && other.isDiscovered()
	case n.isTopUnit(), other.isTopUnit():
		return n.isTopUnit() && other.isTopUnit()
	}
	return n.parent.hasSameDefinitions(other.parent)
}

// hasNestedRoot reports whether the two top units are written in the same file, and the folder of one
// root file contains the other.
func (n *node) hasNestedRoot(other *node) bool {
	if n.topUnit.definition.Origin.File != other.topUnit.definition.Origin.File {
		return false
	}
	a := path.Dir(n.rootFile())
	b := path.Dir(other.rootFile())
	return revision.Within(a, b) || revision.Within(b, a)
}
