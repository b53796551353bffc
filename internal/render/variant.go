package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
)

// Variant is a chart that no Flux or Argo CD object installs, rendered with a nearby file that looks like
// its values. For pool/Chart.yaml and pool/values-east.yaml, a script probably runs `helm upgrade` with
// that file. So there is one unit for the chart with its defaults, and a variant for values-east.yaml.
type Variant struct {
	// File is the values file, as the user would name it.
	File string
	// Chart is the key of the unit that has the chart with its defaults.
	Chart string
	// Edited is true if the values in the file (or a link's target) differ between the revisions.
	Edited bool
	// Unevaluated are the changed values whose effect the render does not show.
	Unevaluated []string
}

// variant is the part of a Variant that is known before rendering. Its paths are those within the repository.
type variant struct {
	file              string
	edited            bool
	onlyOtherManagers bool
	// defaultsUnit is the unit of the chart with its defaults.
	defaultsUnit ID
}

// MakeVariant marks r as a variant. defaults is the recipe of the same chart without the values file.
func (r *Recipe) MakeVariant(defaults *Recipe, file string, edited bool) {
	r.variant = &variant{file: file, edited: edited, defaultsUnit: defaults.node.id}
}

// KeepOnlyOtherManagers makes a variant drop the objects that do not concern other node managers.
func (r *Recipe) KeepOnlyOtherManagers() {
	r.variant.onlyOtherManagers = true
	set := r.Graph.Kinds
	r.AddStep(func(out *Output) {
		out.Objects = slices.DeleteFunc(out.Objects, func(o *Object) bool { return !set.ReachesOtherManager(o.Object) })
	})
}

// HasOnlyOtherManagers reports whether a unit is such a variant. It says nothing about the rest of its chart.
func (u *Unit) HasOnlyOtherManagers() bool {
	return u.node != nil && u.node.variant != nil && u.node.variant.onlyOtherManagers
}

// Variant describes a unit that is a variant. It returns nil for any other unit.
func (u *Unit) Variant() *Variant {
	n := u.node
	if n == nil || n.variant == nil {
		return nil
	}

	v := &Variant{File: n.Graph.Display(n.variant.file), Chart: n.Graph.approvalUnitKey(n.variant), Edited: n.variant.edited}
	if n.isRendered() {
		v.Unevaluated = n.output.UnevaluatedValues
	}
	return v
}

// approvalUnitKey returns the key of the chart with its defaults. The user approves a rollout once for that
// chart, and not for each of its values files.
func (g *Graph) approvalUnitKey(v *variant) string {
	return ID{Kind: v.defaultsUnit.Kind, Name: g.Display(v.defaultsUnit.Name)}.Key()
}

// withoutClaimedVariants drops the variants whose file turns out to belong to another unit, such as an
// Application that lists it under valueFiles. The units that such a variant defines go with it.
func withoutClaimedVariants(nodes []*node) []*node {
	if !slices.ContainsFunc(nodes, func(n *node) bool { return n.variant != nil }) {
		return nodes
	}

	usedByOtherUnits := map[string]bool{}
	for _, n := range nodes {
		// Only Flux and Argo CD objects and the like can claim a file. A variant itself always reads its own.
		comesFromStandaloneChart := n.discoveredRoot.candidate.Kind == discover.Chart
		if comesFromStandaloneChart {
			continue
		}
		filesOfUnrenderedParts := n.owned.named
		for _, name := range slices.Concat(n.inputFiles, filesOfUnrenderedParts) {
			usedByOtherUnits[name] = true
		}
	}
	return slices.DeleteFunc(nodes, func(n *node) bool {
		topmostAncestor := n.discoveredRoot // n itself, if it has no parent
		return topmostAncestor.variant != nil && usedByOtherUnits[topmostAncestor.variant.file]
	})
}
