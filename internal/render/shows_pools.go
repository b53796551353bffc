package render

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// With --unrelated, the user claims that a unit, such as a Kustomization or HelmRelease, makes no machines.
// This file looks for pools that refute the claim. A node is a unit in the graph of which unit applies which.

// poolEvidence is what the objects, files and charts of a unit show of machine pools.
type poolEvidence int

const (
	noPools poolEvidence = iota
	// renderedPools are in the output.
	renderedPools
	// unrenderedPools are in a file, a chart or a child that is not built, and missing from the output.
	unrenderedPools
)

// ShowsPools reports whether anything available without a download shows that a unit makes machines.
func (u *Unit) ShowsPools() bool { return u.poolEvidence != nil && u.poolEvidence() != noPools }

// findPoolEvidence searches one unit, without the units that it applies.
func (n *node) findPoolEvidence() poolEvidence {
	// Pools that are known to be missing come first, so that a partial output does not pass for all pools.
	inCharts := n.searchCharts()
	if inCharts == poolsInIncompleteChart || n.hasGap(Gap.hidesPools) {
		return unrenderedPools
	}

	if slices.ContainsFunc(n.objects(), func(o *Object) bool { return n.Graph.showsPool(o.Object) }) {
		return renderedPools
	}
	if n.id.Kind == manifest.ApplicationSet.Kind && len(n.objects()) > 0 {
		return noPools // each generated Application is searched by itself
	}

	// The output has no pools, but the inputs may: a chart, the Flux or Argo CD object itself, or a file.
	if inCharts == poolsInChart || n.definitionShowsPools() || n.FilesShowPools() {
		return unrenderedPools
	}
	return noPools
}

func (n *node) definitionShowsPools() bool {
	return n.isDefined() && n.Graph.showsPool(n.definition.Object)
}

// UnbuiltPoolsError wraps the error of a remote part that cannot be built, but whose available files
// show pools.
type UnbuiltPoolsError struct{ Err error }

func (e UnbuiltPoolsError) Error() string { return e.Err.Error() }
func (e UnbuiltPoolsError) Unwrap() error { return e.Err }

// hidesPools reports whether a part that was not rendered has pools, judging by its available files or by
// the edits, such as patches, that the kustomization applies to it.
func (gap Gap) hidesPools() bool {
	_, found := errors.AsType[UnbuiltPoolsError](gap.Err)
	return found || gap.editsShowPools()
}

func (g *Graph) showsPool(o *model.Object) bool { return g.Kinds.ShapesMachines(o) }

// LeadsToPools is ShowsPools for a unit and all that it applies, such as the Applications of an app of apps.
func (u *Unit) LeadsToPools() bool {
	return u.ShowsPools() || u.node != nil && u.node.childrenShowPools()
}

func (n *node) childrenShowPools() bool {
	for _, child := range n.Graph.children([]*node{n}) {
		isAppliedByOtherUnit := !child.isPlanned()
		if isAppliedByOtherUnit || child.isIgnored {
			continue
		}
		// If a child fails to render, the graph lacks the units below it. findLostPools searches those.
		if child.findPoolEvidence() != noPools || child.findLostPools().any() || child.childrenShowPools() {
			return true
		}
	}
	return false
}
