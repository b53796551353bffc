package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Planner fills in the recipes of units. Package units has the one for all supported tools.
type Planner interface {
	// Kind describes the units that objects of a kind define.
	Kind(model.GroupKind) Kind
	// Layout plans the units of a file or folder that discovery found. It starts each recipe
	// with Graph.NewRecipe.
	Layout(*Graph, discover.Candidate) []*Recipe
}

// Kind is a kind of object that defines a unit. Only Plan is required.
type Kind struct {
	// Plan records the inputs of a unit, and adds the steps that render it.
	Plan func(*Recipe)
	// Paths lists what a definition reads from git. A path that exists here shows that its
	// URL means this repository.
	Paths func(g *Graph, def *Object) []SourcePath
	// Supplement adds to the result of Unit.Supplements.
	Supplement func(r *Recipe, supplements map[string]string)
}

// SourcePath is a path in the repository at a URL.
type SourcePath struct{ URL, Path string }

func (g *Graph) planAll(nodes []*node) {
	parallel.Each(parallel.Processors, nodes, func(_ int, n *node) { g.plan(n) })
}

func (g *Graph) plan(n *node) {
	r := &Recipe{Graph: g, node: n, ignored: g.Ignored(n.def.Origin.File)}
	n.sources.postponed = nil
	r.Record(InApproval, n.id.Key(), DestinationOf(n.def.Object))
	r.Record(InCacheKey, n.def.Origin.File)
	g.Planner.Kind(n.def.GroupKind()).Plan(r)
	r.ownNamedFiles()
	if tokens := n.def.Tokens(); tokens != "" {
		r.Record(InDigest, tokens)
		if !r.Unwrapped {
			r.HiddenInput("its definition has a value that "+n.def.Opaque[0].Reason, r.untracedTokens())
		}
	}
	if n.isPostponed() {
		r.Content = AnyContent
	}
	r.Seal()
}

// AnyContent is the content of a unit of which nothing is known.
const AnyContent = manifest.Definitions | manifest.Values | manifest.Clusters | manifest.Machines
