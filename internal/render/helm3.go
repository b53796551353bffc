package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Charts are rendered as Helm 4 does, but the user's Flux or Argo CD may still have Helm 3, which treats
// null values differently. A render notes whether the version may matter. If so, this file renders the
// unit once more as Helm 3 would, so that the caller can compare the two. No digest changes.
//
// A unit is, for example, a HelmRelease. Its node in the graph holds the planned steps and their output.

// UsesHelm3 reports whether the steps of the unit must render as Helm 3 would.
func (info *UnitInfo) UsesHelm3() bool { return info.node.helm3 }

// IsSwitchedToHelm3 reports whether SwitchToHelm3 has rendered the unit.
func IsSwitchedToHelm3(u *Unit) bool { return u.node != nil && u.node.outputNode().helm3 }

// MayDifferInHelm3 reports whether Helm 3 may give other objects than a unit got from Helm 4.
func (u *Unit) MayDifferInHelm3() bool {
	n := u.node.outputNode() // u.node, unless the build of an earlier commit replaces its output
	if n == nil || !n.isRendered() {
		return false
	}
	return n.output.mayDifferInHelm3 && !n.helm3
}

// ObjectsOfHelm3 returns the objects that Helm 3 renders for a unit. ok is false if only Helm 4 can
// render it. It may be called for several units concurrently.
func (u *Unit) ObjectsOfHelm3() (objects []*Object, ok bool) {
	if !u.MayDifferInHelm3() {
		return u.Objects, true
	}

	n := u.node.outputNode()
	fails := func(out *Output) bool { return slices.ContainsFunc(out.Gaps, Gap.StopsBuild) }
	failsOnlyInHelm3 := !fails(n.output) && fails(n.outputOfHelm3())
	return n.outputOfHelm3().Objects, !failsOnlyInHelm3
}

// PossibleSourcesOfHelm3 lists the possible sources of a rendered ApplicationSet, which then render as Helm 3 would.
func (u *Unit) PossibleSourcesOfHelm3() []PossibleSource {
	return lists.FlatMap(u.node.outputNode().outputOfHelm3().Gaps, PossibleSources)
}

func (n *node) outputOfHelm3() *Output {
	if n.helm3Output == nil {
		n.helm3Output = n.renderWithHelm3()
	}
	return n.helm3Output
}

// LimitOfHelm3 returns the gap of a unit that reaches a limit of the plugin only when it is rendered as
// Helm 3 would. Unlike another failure, that does not show that Helm 3 cannot be in use.
func (u *Unit) LimitOfHelm3() (Gap, bool) {
	if !u.MayDifferInHelm3() {
		return Gap{}, false
	}
	n := u.node.outputNode()
	isLimit := func(gap Gap) bool { return gap.Kind == LimitReached && gap.Extent == AnyObjects }
	isUnknownInHelm4 := slices.ContainsFunc(n.output.Gaps, func(gap Gap) bool { return isLimit(gap) || gap.StopsBuild() })
	if _, renders := u.ObjectsOfHelm3(); renders && isUnknownInHelm4 {
		return Gap{}, false
	}
	return lists.Find(n.helm3Output.Gaps, isLimit)
}

// renderWithHelm3 renders a new plan of the unit, since the render steps of a plan run only once.
func (n *node) renderWithHelm3() *Output {
	copied := n.helm3Copy()
	if copied == nil {
		return n.output
	}

	return copied.Render()
}

type discoveredCopiesKey discover.Candidate

// helm3Copy plans a copy of the node for Helm 3, or returns nil.
func (n *node) helm3Copy() *node {
	switch {
	case n.isDefined():
		return n.helm3CopyOfRelease()
	case revision.IsArchive(n.candidate.File):
		return nil // a chart archive gets only its default values
	}
	return n.helm3CopyOfChartFolder()
}

// helm3CopyOfRelease is for a unit that a HelmRelease, Application or the like defines.
func (n *node) helm3CopyOfRelease() *node {
	copied := *n
	copied.helm3 = true
	if n.topUnit == n {
		copied.topUnit = &copied
	}
	n.Graph.plan(&copied)
	return &copied
}

// helm3CopyOfChartFolder is for a chart that was only found among the files. It gives one unit for each
// of its values files. Those are planned together, and then the one that matches n is picked.
func (n *node) helm3CopyOfChartFolder() *node {
	g := n.Graph
	copies := OncePerGraph(g, discoveredCopiesKey(n.candidate), func() []*node { return g.planDiscovered(n.candidate) })
	for _, copied := range copies {
		if copied.id == n.id && copied.destination == n.destination {
			copied.helm3 = true
			return copied
		}
	}
	return nil
}

// SwitchToHelm3 renders Flux or Argo CD units again as Helm 3 would, and updates their graphs.
func SwitchToHelm3(units []*Unit) error {
	for _, u := range units {
		n := u.node.outputNode()
		n.helm3 = true
		n.Graph.plan(n)
		n.Render()
	}

	for _, g := range lists.Distinct(lists.Map(units, (*Unit).Graph)) {
		// The new output may define other Flux or Argo CD objects.
		if err := g.expandUntilStable(); err != nil {
			return err
		}
	}
	return nil
}
