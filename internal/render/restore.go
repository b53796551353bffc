package render

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The cluster keeps what a unit delivered when it last built. This file puts that output in the
// place of the one that fails. The units that it defines are then planned with the files of this
// graph, since they keep syncing.

// GraphOf returns the graph of a unit, nil if it has none.
func GraphOf(u *Unit) *Graph {
	if u.node == nil {
		return nil
	}
	return u.node.Graph
}

// Earlier finds the units of an earlier commit of a base. Its positions begin with the commit.
func Earlier(base *Graph, files *revision.Tree, commit string) (*Graph, error) {
	in := base.Input
	in.Tree = files
	in.Prefix = commit + ":"
	in.NoteURL = nil // a host that the base no longer names is not trusted
	return base.Renderer.Graph(base.ctx, in)
}

// Build says what became of a unit in a revision.
type Build int

// The results of a build.
const (
	// Absent means that the revision does not have the unit.
	Absent Build = iota
	// Failed means that the real tool would fail too.
	Failed
	// Built means that the real tool may have applied it.
	Built
)

// Restoration is the result of Restore for one unit.
type Restoration struct {
	Build Build
	// Inputs are the files that a unit which was built reads in either revision.
	Inputs []string
}

// Restore gives those units of a base that build in an earlier graph their output from there.
// It returns a result for each unit.
func Restore(base, earlier *Graph, units []*Unit) ([]Restoration, error) {
	results := make([]Restoration, len(units))
	restored := false
	for i, u := range units {
		old, err := earlier.renderCounterpart(u.node)
		switch {
		case err != nil:
			return nil, err
		case old == nil:
			results[i].Build = Absent
		case old.failsToBuild():
			results[i].Build = Failed
		default:
			results[i] = Restoration{Build: Built, Inputs: slices.Concat(old.inputs, u.node.inputs)}
			base.restore(u.node, old)
			restored = true
		}
	}

	if !restored {
		return results, nil
	}
	return results, base.settle()
}

// FailingDependencies lists the units that fail to build in an earlier graph, among those that
// define or supply some units of a later one.
func FailingDependencies(earlier *Graph, units []*Unit) ([]*Unit, error) {
	var failing []*Unit
	for _, n := range lists.Distinct(lists.Concat(units, func(u *Unit) []*node { return u.node.dependencies() })) {
		old, err := earlier.renderCounterpart(n)
		if err != nil {
			return nil, err
		}
		if u := (&Unit{node: old}); FailsToBuild(u) {
			failing = append(failing, u)
		}
	}
	return failing, nil
}

// dependencies are the other units that define or supply a unit, through any number of units.
func (n *node) dependencies() []*node {
	found := []*node{n}
	seen := map[*node]bool{n: true}
	for i := 0; i < len(found); i++ {
		next := []*node{found[i].parent}
		for _, l := range found[i].lookups {
			for _, p := range l.found {
				next = append(next, p.by)
			}
		}

		for _, other := range next {
			if other != nil && !seen[other] {
				seen[other] = true
				found = append(found, other)
			}
		}
	}
	return found[1:]
}

func (g *Graph) restore(n, old *node) {
	frozen := *old // the earlier graph may plan its node again
	n.lastBuilt = &frozen
	if n.def != nil {
		return
	}

	// What the build included is a root of the layout only because the build fails.
	g.layout = slices.DeleteFunc(g.layout, func(other *node) bool {
		return other != n && slices.Contains(old.claims, other.candidate.File)
	})
	g.findOwnURLs()
}

// renderCounterpart renders the unit that a node of another revision stands for. It returns nil
// if there is none.
func (g *Graph) renderCounterpart(of *node) (*node, error) {
	// Rendering may supply a value, for which the unit is planned again.
	for range maxRounds {
		n := g.counterpart(of)
		if n == nil || n.output != nil {
			return n, nil
		}
		if err := g.Complete([]*Unit{{node: n}}); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

// counterpart finds the one node with the same definitions below the same root. A kustomization
// that does not build changes which folder around a definition is the root.
func (g *Graph) counterpart(of *node) *node {
	namesakes := lists.Filter(slices.Concat(g.layout, g.delivered), of.hasSameDefinitions)
	found := lists.Filter(namesakes, func(n *node) bool { return n.root.candidate.File == of.root.candidate.File })
	if len(found) == 0 && of.def != nil {
		found = lists.Filter(namesakes, of.hasNestedRoot)
	}

	if len(found) != 1 {
		return nil
	}
	return found[0]
}

func (n *node) hasSameDefinitions(other *node) bool {
	switch {
	case n.id != other.id, n.destination != other.destination:
		return false
	case n.def == nil, other.def == nil:
		return n.def == nil && other.def == nil
	case n.seed == n, other.seed == other:
		return n.seed == n && other.seed == other
	}
	return n.parent.hasSameDefinitions(other.parent)
}

func (n *node) hasNestedRoot(other *node) bool {
	if n.seed.def.Origin.File != other.seed.def.Origin.File {
		return false
	}
	a := path.Dir(n.root.candidate.File)
	b := path.Dir(other.root.candidate.File)
	return revision.Within(a, b) || revision.Within(b, a)
}

// claimed lists the files that are no manifests of their own because the unit reads them.
func (n *node) claimed() []string {
	if n.lastBuilt == nil {
		return n.claims
	}
	return slices.Concat(n.claims, n.lastBuilt.claims)
}

// exportRestored gives a unit the objects and gaps of its last build.
func (u *Unit) exportRestored() {
	n := u.node
	old := n.lastBuilt

	u.Pending = false
	u.Content |= old.Content
	u.Inputs = lists.Distinct(append(u.Inputs, lists.Map(old.inputs, old.Graph.Display)...))

	u.node = old // the gaps own the files of that revision
	old.Graph.exportOutput(old.output, u)
	u.node = n
}

// outputGraph is the graph whose files the objects of a node come from.
func (n *node) outputGraph() *Graph {
	if n.lastBuilt != nil {
		return n.lastBuilt.Graph
	}
	return n.Graph
}

// SameUnit reports whether two results of Graph.Units are one unit, before and after Restore.
func SameUnit(a, b *Unit) bool { return a.node != nil && a.node == b.node }

// IsWithin reports whether a unit is another one, or is defined by it through any number of units.
func IsWithin(u, other *Unit) bool {
	for n := u.node; n != nil; n = n.parent {
		if n == other.node {
			return true
		}
	}
	return false
}
