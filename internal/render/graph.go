package render

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Graph holds the units of one revision. A unit is rendered and applied as a whole. It comes either
// from a definition (a Flux or Argo CD object) or from the layout (a chart, kustomization or manifest
// found among the files).
//
// The graph is expanded in rounds until nothing changes: a parent may patch the definitions that it
// delivers, and a unit may need ConfigMaps and sources that other units deliver.
type Graph struct {
	*Renderer
	Input
	Stats model.ReadStats

	ctx context.Context
	// layout are the layout units, and defined are the units with a definition.
	layout, defined []*node
	// topUnits are the defined units that no other definition delivers.
	topUnits []*node
	claims   claimIndex
	index    objectIndex
	// nodesByKey keeps the node of a unit from round to round.
	nodesByKey map[nodeKey]*node
	// exported are the units that Units returned since the graph last changed.
	exported map[*node]*Unit
	// cachedFileUsage is nil until it is needed.
	cachedFileUsage *usedFiles
	// looseValuesFiles are the files outside of charts that may hold values.
	looseValuesFiles []string
	// parsedFiles are the files that discovery read as manifests.
	parsedFiles  []string
	variablesKey string
	// These URLs mean this repository; see own_urls.go.
	probableOwnURLs, certainOwnURLs []string
	memo                            manifest.Memo[any, any]
	// wantsAllSources is true after OpenSources.
	wantsAllSources bool
}

// node is a unit in a graph.
type node struct {
	// Job is nil until the unit is planned.
	*Job
	id         ID
	candidate  discover.Candidate
	definition *Object
	// layoutRoot is the layout unit above this one, and top the defined unit right below layoutRoot.
	parent, layoutRoot, top *node
	destination             string
	// sources is nil for a layout unit.
	sources *remoteSources
	// missingFolder is a folder that the definition names and the revision lacks.
	missingFolder string
	// partialSource is true if the real source has more files.
	partialSource bool
	// lastBuilt, if set, is the unit in an earlier commit, whose output replaces a failed build.
	lastBuilt *node
	// offline is true for a unit that is only examined, and so downloads nothing.
	offline bool
	// helm3 is true if its charts are rendered as Helm 3 would.
	helm3 bool
	// mixed is set for a release whose chart and values are from different revisions; see chart_order.go.
	mixed *lookupOrigins
}

type nodeKey struct {
	def    *Object
	parent *node
}

const (
	maxRounds = 16
	maxDepth  = 16
	maxUnits  = 200_000
)

// Graph finds the units of a revision. It renders only those that may define other units or their
// values. The others stay pending until Graph.Complete is called.
func (r *Renderer) Graph(ctx context.Context, in Input) (*Graph, error) {
	if r.store == nil {
		r.store = &manifest.Store{Parse: r.Parse}
	}
	if in.Selected == nil {
		in.Selected = func(string) bool { return true }
	}
	if in.Ignored == nil {
		in.Ignored = func(string) bool { return false }
	}
	if in.Display == nil {
		in.Display = func(name string) string { return name }
	}
	if in.NoteURL == nil {
		in.NoteURL = func(string) {}
	}
	if in.Roots == nil {
		in.Roots = []string{"."}
	}

	g := &Graph{Renderer: r, Input: in, ctx: ctx, nodesByKey: map[nodeKey]*node{}, variablesKey: fmt.Sprintf("%q", in.Variables)}
	g.findLayout()
	g.renderNodes(g.layout, (*node).rendersEagerly)
	g.index = newObjectIndex(g)
	g.findOwnURLs()
	// Most HelmReleases in files turn out to be delivered by another unit, so they wait a round.
	g.topUnits = lists.Filter(g.children(g.layout), func(n *node) bool { return n.id.Kind != manifest.HelmRelease.Kind })
	return g, g.expandUntilStable()
}

// Context returns the context with which the graph was created.
func (g *Graph) Context() context.Context { return g.ctx }

// Store returns the cache of parsed files, which all revisions share.
func (g *Graph) Store() *manifest.Store { return g.store }

// Complete renders pending units of this graph. They may define new ones.
func (g *Graph) Complete(units []*Unit) error {
	nodes := lists.FilterMap(units, func(u *Unit) (*node, bool) { return u.node, u.node != nil && u.node.Graph == g })
	replanned := g.replanPostponed(nodes)
	g.renderNodes(nodes, func(*node) bool { return true })
	if !replanned && len(g.children(nodes)) == 0 && !slices.ContainsFunc(g.defined, (*node).looksUpValues) {
		return g.ctx.Err()
	}
	return g.expandUntilStable()
}

// rendersEagerly reports whether a unit is rendered while the graph is expanded: it is free to render,
// or may define other units. A unit that downloads waits until it is needed.
func (n *node) rendersEagerly() bool {
	if n.Immediate {
		return true
	}
	return n.Content.Has(manifest.Definitions) && !n.Remote && n.loadSummary() == nil
}

// trialReleases is how many releases of a chart are rendered before the others. If all of them exceed a
// limit, the others fail unrendered, so that an endless loop does not run once per Cluster.
const trialReleases = 2

// renderNodes renders, in parallel, the wanted nodes that have no output yet.
func (g *Graph) renderNodes(nodes []*node, wanted func(*node) bool) {
	probes := map[Chart][]*node{}
	var firstBatch, secondBatch []*node
	for _, n := range nodes {
		switch {
		case n.output != nil, n.isPostponed(), !wanted(n):
			continue
		case n.lastChart() == nil:
			firstBatch = append(firstBatch, n)
		case len(probes[n.lastChart()]) < trialReleases:
			firstBatch = append(firstBatch, n)
			probes[n.lastChart()] = append(probes[n.lastChart()], n)
		default:
			secondBatch = append(secondBatch, n)
		}
	}

	build := func(n *node) {
		if g.ctx.Err() == nil {
			n.Render()
		}
	}
	g.prefetch(firstBatch)
	parallel.Each(parallel.Processors, firstBatch, func(_ int, n *node) { build(n) })
	parallel.Each(parallel.Processors, secondBatch, func(_ int, n *node) {
		if gaps := lists.FilterMap(probes[n.lastChart()], (*node).exceededLimit); len(gaps) == trialReleases {
			gaps[0].Digests.Inputs = n.Digests().Change
			n.output = &Output{Gaps: gaps[:1]}
		} else {
			build(n)
		}
	})
}

func (n *node) exceededLimit() (Gap, bool) {
	if n.output == nil || len(n.output.Gaps) == 0 {
		return Gap{}, false
	}
	return n.output.Gaps[0], errors.Is(n.output.Gaps[0].Err, tree.ErrLimit)
}

// expandUntilStable repeats expand until the top units and the looked-up objects stay the same.
func (g *Graph) expandUntilStable() error {
	g.exported, g.cachedFileUsage = nil, nil
	for range maxRounds {
		if err := g.expand(); err != nil {
			return err
		}
		// Find which files and folders the defined units build from, since those are not also layout units.
		g.claims = newClaimIndex(g.defined)
		if slices.ContainsFunc(g.defined, (*node).looksUpValues) {
			g.renderProviders()
		}
		g.index = newObjectIndex(g)
		topUnits := g.claims.selectTopUnits(g.children(g.layout))
		if slices.Equal(topUnits, g.topUnits) && !slices.ContainsFunc(g.defined, g.needsPlanning) {
			return g.ctx.Err()
		}
		g.topUnits = topUnits
	}
	return fmt.Errorf("the Flux and Argo CD objects still change each other after %d rounds: leave a part of the repository out with --ignore", maxRounds)
}

// renderProviders renders the units that may deliver the ConfigMaps and Secrets of others.
func (g *Graph) renderProviders() {
	lookedUp := sync.OnceValue(func() Names {
		var refs []model.Reference
		for _, n := range g.defined {
			for _, l := range n.lookups {
				refs = append(refs, l.ref)
			}
		}
		return NamesOf(refs)
	})
	// A cached summary of a unit's object names may show that it provides none of them.
	g.renderNodes(g.activeNodes(), func(n *node) bool {
		if n.Remote || !n.Content.Has(manifest.Values) {
			return false
		}
		s := n.loadSummary()
		return s == nil || s.containsAny(lookedUp())
	})
}

// expand rebuilds the list of defined units, level by level from the top units.
func (g *Graph) expand() error {
	g.defined = nil
	level := g.topUnits
	for depth := 0; len(level) > 0; depth++ {
		g.defined = append(g.defined, level...)
		if depth == maxDepth || len(g.defined) > maxUnits {
			at := level[0].definition.At(level[0].definition.Value)
			at.File = g.positionFile(at.File)
			return manifest.Errorf(at, "Flux and Argo CD objects are nested more than %d deep, or there are more than %d of them: check that %s does not generate itself", maxDepth, maxUnits, level[0].id)
		}
		g.planAll(lists.Filter(level, g.needsPlanning))
		g.renderNodes(level, (*node).rendersEagerly)
		level = g.children(level)
	}
	return g.ctx.Err()
}

// children returns the units that the output of some units defines.
func (g *Graph) children(parents []*node) []*node {
	var out []*node
	for _, parent := range parents {
		for _, o := range parent.objects() {
			if !manifest.IsUnit(o.Object) {
				continue
			}
			id, key := ID{o.Kind, o.Namespace, o.Name}, nodeKey{o, parent}
			if parent.isSelfOrAncestor(id, o) {
				continue
			}
			if g.nodesByKey[key] == nil {
				n := &node{id: id, definition: o, parent: parent, layoutRoot: parent.layoutRoot, sources: new(remoteSources)}
				n.destination = cmp.Or(DestinationOf(o.Object), manifest.WrapperDestination(o.Object), parent.destination)
				n.top = cmp.Or(parent.top, n)
				g.nodesByKey[key] = n
			}
			out = append(out, g.nodesByKey[key])
		}
	}
	return out
}

// isSelfOrAncestor reports whether a definition in n's output is that of n or of a unit above it. A
// unit that redefines its own source counts as new, since the controller will follow it too.
func (n *node) isSelfOrAncestor(id ID, o *Object) bool {
	source := func(o *Object) string {
		spec := o.Find("spec")
		return manifest.Canonical(cmp.Or(spec.Find("path"), spec.Find("source"), spec.Find("sources"), spec))
	}
	for up := n; up.definition != nil; up = up.parent {
		if up.id == id && source(up.definition) == source(o) {
			return true
		}
	}
	return false
}

func (n *node) objects() []*Object {
	if n.lastBuilt != nil {
		return n.lastBuilt.objects()
	}
	if n.output == nil {
		return nil
	}
	return n.output.Objects
}

// activeNodes returns the defined units, and the layout units whose file no defined unit reads.
func (g *Graph) activeNodes() []*node {
	unclaimed := lists.Filter(g.layout, func(n *node) bool { return len(g.claims.byFile[n.candidate.File]) == 0 })
	return withoutClaimedVariants(append(unclaimed, g.defined...))
}
