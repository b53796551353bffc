package render

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// Tracing hidden inputs through a chart such as Vault takes seconds, and is needless if no pool uses the
// chart's objects. But that is known only when both revisions are rendered. So there are two rounds:
//
//  1. A release that looks like an add-on is rendered once, with unmarked stand-ins. It is then an
//     untraced add-on, and has a gap that lists what a pool could use.
//  2. If anything uses those objects, WithTracing gives a new graph, in which the release is traced.

// AllowUntracedAddOns turns the first round on. The caller is responsible for the second.
func (r *Renderer) AllowUntracedAddOns(textsToTrace []string) {
	r.allowsUntracedAddOns, r.textsToTrace = true, textsToTrace
}

// TextsToTrace lists the texts for which a release is traced at once, if its chart or its values have one.
func (g *Graph) TextsToTrace() []string { return g.textsToTrace }

// MaySkipTracing reports whether a unit's charts may be rendered as untraced add-ons. That excludes a chart
// that nothing installs, because its approvals store the digests of its gaps.
func (info *UnitInfo) MaySkipTracing() bool {
	g := info.Graph
	return g.allowsUntracedAddOns && info.node.isDefined() && !g.addOnsToTrace[info.node.id]
}

// UntracedAddOnBounds returns the bounds of an untraced add-on. A listed object with ComputedName stands for
// any of its kind that nothing else in git delivers.
func UntracedAddOnBounds(listed []kinds.Link, assumption string) Bounds {
	return Bounds{Extent: OnlyListed, Listed: listed, Assumption: assumption, isUntracedAddOn: true}
}

// IsUntracedAddOn reports whether a gap has the bounds of an untraced add-on.
func (gap Gap) IsUntracedAddOn() bool { return gap.isUntracedAddOn }

// WithTracing returns a new graph of the same revision, in which the hidden inputs of some units, of either
// revision, are traced. All other output comes from the cache.
func (g *Graph) WithTracing(units []*Unit) (*Graph, error) {
	in := g.Input
	in.addOnsToTrace = withIDsOf(units, g.addOnsToTrace)
	return g.withInput(in)
}

// withIDsOf returns a copy of a set that also has the IDs of some units.
func withIDsOf(units []*Unit, ids map[ID]bool) map[ID]bool {
	all := map[ID]bool{}
	maps.Copy(all, ids)
	for _, u := range units {
		all[u.node.id] = true
	}
	return all
}

func (g *Graph) withInput(in Input) (*Graph, error) {
	second, err := g.Graph(g.ctx, in)
	if err != nil {
		return nil, err
	}
	second.Stats = g.Stats
	return second, nil
}

// rendersOnlyAnAddOn reports whether the recipe has one chart, which out shows to be an untraced add-on.
func (r *Recipe) rendersOnlyAnAddOn(out *Output) bool {
	return len(r.charts) == 1 && slices.ContainsFunc(out.Gaps, Gap.IsUntracedAddOn)
}
