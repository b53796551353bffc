package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Charts are rendered as Helm 4 does. This file renders a unit once more as Helm 3 would, for the
// comparison in internal/pipeline/apply/helm3.go. Its digests stay as they are.

// UsesHelm3 reports whether the steps of a recipe must render as Helm 3 would.
func UsesHelm3(r *Recipe) bool { return r.node != nil && r.node.helm3 }

// NoteHelmDifference records, in a step, that Helm 3 may give other objects.
func NoteHelmDifference(r *Recipe) { r.mayDifferInHelm3 = true }

// MayDifferInHelm3 reports whether a rendered unit has the objects of Helm 4, and may get others from Helm 3.
func MayDifferInHelm3(u *Unit) bool {
	n := u.node.origin()
	if n == nil || n.output == nil {
		return false
	}
	return n.output.mayDifferInHelm3 && !n.helm3
}

// origin is the node whose output a unit has.
func (n *node) origin() *node {
	if n != nil && n.lastBuilt != nil {
		return n.lastBuilt
	}
	return n
}

// ObjectsOfHelm3 is not ok if the unit renders only with Helm 4. It may be called for several units at once.
func ObjectsOfHelm3(u *Unit) (objects []*Object, ok bool) {
	if !MayDifferInHelm3(u) {
		return u.Objects, true
	}

	n := u.node.origin()
	if n.helm3Output == nil {
		n.helm3Output = n.renderWithHelm3()
	}
	fails := func(out *Output) bool { return slices.ContainsFunc(out.Gaps, StopsBuild) }
	return n.helm3Output.Objects, fails(n.output) || !fails(n.helm3Output)
}

// renderWithHelm3 plans the unit again, since steps run only once.
func (n *node) renderWithHelm3() *Output {
	twin := n.twin()
	if twin == nil {
		return n.output
	}

	twin.Run()
	return twin.output
}

type layoutTwinsKey discover.Candidate

// twin is nil for a chart archive, whose own defaults are all its values.
func (n *node) twin() *node {
	g := n.Graph
	if n.def != nil {
		twin := *n
		twin.helm3 = true
		if n.seed == n {
			twin.seed = &twin
		}
		g.plan(&twin)
		return &twin
	}
	if revision.IsArchive(n.candidate.File) {
		return nil
	}

	twins := OncePerGraph(g, layoutTwinsKey(n.candidate), func() []*node { return g.planLayout(n.candidate) })
	for _, twin := range twins {
		if twin.id == n.id && twin.destination == n.destination {
			twin.helm3 = true
			return twin
		}
	}
	return nil
}

// SwitchToHelm3 gives units with a definition the output of Helm 3, and finds the units that this defines.
func SwitchToHelm3(units []*Unit) error {
	for _, u := range units {
		n := u.node.origin()
		n.helm3 = true
		n.Graph.plan(n)
		n.Run()
	}

	for _, g := range lists.Distinct(lists.Map(units, GraphOf)) {
		if err := g.settle(); err != nil {
			return err
		}
	}
	return nil
}
