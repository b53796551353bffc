package render

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A cluster keeps what a unit delivered when it last built. If a unit of the base (the revision that
// a change is compared with) fails to build, this file substitutes its output from an earlier commit.
// The units that it defines are still planned with the base's files, since they keep syncing.

// Graph returns the graph of a unit, nil if it has none.
func (u *Unit) Graph() *Graph {
	if u.node == nil {
		return nil
	}
	return u.node.Graph
}

// AtEarlierCommit finds the units of a commit before the base. Its positions name the commit.
func (g *Graph) AtEarlierCommit(files *revision.Tree, commit string) (*Graph, error) {
	in := g.Input
	in.Tree = files
	in.Prefix = commit + ":"
	in.NoteURL = nil // a host that the base no longer names is not trusted
	return g.Renderer.Graph(g.ctx, in)
}

// Build says what became of a unit in a revision.
type Build int

// The results of a build.
const (
	// Absent means that the revision does not have the unit.
	Absent Build = iota
	// Failed means that Flux, Argo CD or kustomize would fail too.
	Failed
	// Built means that the unit builds, and so may have been applied.
	Built
)

// Restoration is the result of Restore for one unit.
type Restoration struct {
	Build Build
	// Inputs, for a unit that was built, are the files that it reads in either revision.
	Inputs []string
}

// Restore gives units of g, the base, their output from an earlier graph, if they build there. It returns a
// result for each unit.
func (g *Graph) Restore(earlier *Graph, units []*Unit) ([]Restoration, error) {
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
			results[i] = Restoration{Build: Built, Inputs: slices.Concat(old.inputFiles, u.node.inputFiles)}
			g.restore(u.node, old)
			restored = true
		}
	}

	if !restored {
		return results, nil
	}
	return results, g.expandUntilStable()
}

// FailingDependencies lists the units that fail to build in g, the graph of an earlier commit, among those that
// define or supply some units of a later one.
func (g *Graph) FailingDependencies(units []*Unit) ([]*Unit, error) {
	var failing []*Unit
	for _, n := range lists.Distinct(lists.FlatMap(units, func(u *Unit) []*node { return u.node.dependencies() })) {
		old, err := g.renderCounterpart(n)
		if err != nil {
			return nil, err
		}
		if u := (&Unit{node: old}); u.FailsToBuild() {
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
				next = append(next, p.provider)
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

// restore makes n use the output of old, the same unit in an earlier commit.
func (g *Graph) restore(n, old *node) {
	copied := *old // the earlier graph may plan its node again
	n.lastBuilt = &copied
	if n.definition != nil {
		return
	}

	// The files that the old build included became units of their own only because the build now fails.
	g.layout = slices.DeleteFunc(g.layout, func(other *node) bool {
		return other != n && slices.Contains(old.deliveredFiles, other.candidate.File)
	})
	g.findOwnURLs()
}

// renderCounterpart finds and renders the unit of g that corresponds to a node of another revision. It
// returns nil if there is none.
func (g *Graph) renderCounterpart(original *node) (*node, error) {
	// Rendering may supply a value, for which the unit is planned again.
	for range maxRounds {
		n := g.counterpart(original)
		if n == nil || n.output != nil {
			return n, nil
		}
		if err := g.Complete([]*Unit{{node: n}}); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

// counterpart returns the only node with the same chain of definitions and the same root folder, or
// nil. A folder above or below also matches, since a failing kustomization moves the root.
func (g *Graph) counterpart(original *node) *node {
	sameDefinitions := lists.Filter(slices.Concat(g.layout, g.defined), original.hasSameDefinitions)
	found := lists.Filter(sameDefinitions, func(n *node) bool { return n.layoutRoot.candidate.File == original.layoutRoot.candidate.File })
	if len(found) == 0 && original.definition != nil {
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
	case n.definition == nil, other.definition == nil:
		return n.definition == nil && other.definition == nil
	case n.top == n, other.top == other:
		return n.top == n && other.top == other
	}
	return n.parent.hasSameDefinitions(other.parent)
}

// hasNestedRoot reports whether two units descend from the same file, found through nested folders.
func (n *node) hasNestedRoot(other *node) bool {
	if n.top.definition.Origin.File != other.top.definition.Origin.File {
		return false
	}
	a := path.Dir(n.layoutRoot.candidate.File)
	b := path.Dir(other.layoutRoot.candidate.File)
	return revision.Within(a, b) || revision.Within(b, a)
}

// allDeliveredFiles lists the files that the unit delivers, now or in its last successful build.
func (n *node) allDeliveredFiles() []string {
	if n.lastBuilt == nil {
		return n.deliveredFiles
	}
	return slices.Concat(n.deliveredFiles, n.lastBuilt.deliveredFiles)
}

// exportRestored gives a unit the objects and gaps of its last build.
func (u *Unit) exportRestored() {
	n := u.node
	old := n.lastBuilt

	u.Pending = false
	u.Content |= old.Content
	u.InputFiles = lists.Distinct(append(u.InputFiles, lists.Map(old.inputFiles, old.Graph.Display)...))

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

// SameAs reports whether two results of Graph.Units are one unit, before and after Restore.
func (u *Unit) SameAs(other *Unit) bool { return u.node != nil && u.node == other.node }

// IsWithin reports whether u is other or one of its descendants.
func (u *Unit) IsWithin(other *Unit) bool {
	for n := u.node; n != nil; n = n.parent {
		if n == other.node {
			return true
		}
	}
	return false
}
