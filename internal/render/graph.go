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

// Graph is the units of one revision.
//
// Which definitions count depends on what is rendered: a Kustomization in a file that
// another one delivers counts only as its parent patches it. What is rendered depends on
// ConfigMaps and sources that other units deliver. The graph is therefore expanded in
// rounds, each with the results of the one before, until nothing changes.
type Graph struct {
	*Renderer
	Input
	Stats model.ReadStats

	ctx context.Context
	// layout are the roots by layout, and delivered the units that definitions make.
	layout, delivered []*node
	seeds             []*node
	claims            claims
	pool              pool
	// nodes keeps a unit from round to round, by its definition and its parent.
	nodes map[nodeKey]*node
	// exported are the units that Units returned since the graph last changed.
	exported map[*node]*Unit
	// fileUsers is nil until it is needed.
	fileUsers *fileUsers
	// looseValues are the files outside of charts that may hold values.
	looseValues []string
	// parsed are the files that discovery read as manifests.
	parsed []string
	given  string
	// ownURLs probably mean this repository, and knownURLs certainly do.
	ownURLs, knownURLs []string
	memo               manifest.Memo[any, any]
	// wantsAllSources is true after OpenSources.
	wantsAllSources bool
}

// node is a unit in a graph.
type node struct {
	*Recipe
	id        ID
	candidate discover.Candidate
	def       *Object
	// root is the layout unit at the top, and seed the definition right below it.
	parent, root, seed *node
	destination        string
	// sources is nil for a unit of the layout.
	sources *remoteSources
	// missingFolder is a path that the revision lacks, and that a plan of the unit has named.
	missingFolder string
	// partialSource is true if the real source has more files.
	partialSource bool
	// lastBuilt, if set, is the unit in an earlier commit, whose output stands for this one's.
	lastBuilt *node
	// offline is true for a unit that is only examined, and so downloads nothing.
	offline bool
	// helm3 is true if its charts are rendered as Helm 3 would.
	helm3 bool
}

type nodeKey struct {
	def    *Object
	parent *node
}

// Limits of a graph.
const (
	maxRounds = 16
	maxDepth  = 16
	maxUnits  = 200_000
)

// Graph finds the units of a revision. It renders those that may define other units or
// their values; Complete renders the rest.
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
	g := &Graph{Renderer: r, Input: in, ctx: ctx, nodes: map[nodeKey]*node{}, given: fmt.Sprintf("%q", in.Variables)}
	g.findLayout()
	g.run(g.layout, (*node).defines)
	g.pool = newPool(g)
	g.findOwnURLs()
	// Most HelmReleases in files turn out to be delivered, so they wait a round.
	g.seeds = lists.Filter(g.children(g.layout), func(n *node) bool { return n.id.Kind != manifest.HelmRelease.Kind })
	return g, g.settle()
}

// Context is that of the run.
func (g *Graph) Context() context.Context { return g.ctx }

// Store parses files, each once for all revisions.
func (g *Graph) Store() *manifest.Store { return g.store }

// Complete renders pending units of this graph. They may define new ones.
func (g *Graph) Complete(units []*Unit) error {
	nodes := lists.Pick(units, func(u *Unit) (*node, bool) { return u.node, u.node != nil && u.node.Graph == g })
	replanned := g.planWithSources(nodes)
	g.run(nodes, func(*node) bool { return true })
	if !replanned && len(g.children(nodes)) == 0 && !slices.ContainsFunc(g.delivered, (*node).looksUpValues) {
		return g.ctx.Err()
	}
	return g.settle()
}

// defines reports whether a unit is rendered at once. A download waits until the unit is
// known to count.
func (n *node) defines() bool {
	if n.Immediate {
		return true
	}
	return n.Content.Has(manifest.Definitions) && !n.Remote && n.recall() == nil
}

// trialReleases is how many releases of a chart are rendered before the others. If all of
// them exceed a limit, the others fail with them: a loop must not run once per Cluster.
const trialReleases = 2

func (g *Graph) run(nodes []*node, wanted func(*node) bool) {
	trials := map[Chart][]*node{}
	var first, rest []*node
	for _, n := range nodes {
		switch {
		case n.output != nil, n.isPostponed(), !wanted(n):
		case n.lastChart() == nil:
			first = append(first, n)
		case len(trials[n.lastChart()]) < trialReleases:
			first = append(first, n)
			trials[n.lastChart()] = append(trials[n.lastChart()], n)
		default:
			rest = append(rest, n)
		}
	}
	build := func(n *node) {
		if g.ctx.Err() == nil {
			n.Run()
		}
	}
	g.prefetch(first)
	parallel.Each(parallel.Processors, first, func(_ int, n *node) { build(n) })
	parallel.Each(parallel.Processors, rest, func(_ int, n *node) {
		if gaps := lists.Pick(trials[n.lastChart()], (*node).exceededLimit); len(gaps) == trialReleases {
			gaps[0].Digest = n.digest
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

func (g *Graph) settle() error {
	g.exported, g.fileUsers = nil, nil
	for range maxRounds {
		if err := g.expand(); err != nil {
			return err
		}
		g.claims = newClaims(g.delivered)
		if slices.ContainsFunc(g.delivered, (*node).looksUpValues) {
			g.runProviders()
		}
		g.pool = newPool(g)
		seeds := g.claims.seeds(g.children(g.layout))
		if slices.Equal(seeds, g.seeds) && !slices.ContainsFunc(g.delivered, g.stale) {
			return g.ctx.Err()
		}
		g.seeds = seeds
	}
	return fmt.Errorf("the Flux and Argo CD objects still change each other after %d rounds: leave a part of the repository out with --ignore", maxRounds)
}

// runProviders renders the units that may deliver the ConfigMaps and Secrets of others.
func (g *Graph) runProviders() {
	lookedUp := sync.OnceValue(func() Names {
		var refs []model.Reference
		for _, n := range g.delivered {
			for _, l := range n.lookups {
				refs = append(refs, l.ref)
			}
		}
		return NamesOf(refs)
	})
	g.run(g.active(), func(n *node) bool {
		if n.Remote || !n.Content.Has(manifest.Values) {
			return false
		}
		s := n.recall()
		return s == nil || s.holdsAny(lookedUp())
	})
}

func (g *Graph) expand() error {
	g.delivered = nil
	level := g.seeds
	for depth := 0; len(level) > 0; depth++ {
		g.delivered = append(g.delivered, level...)
		if depth == maxDepth || len(g.delivered) > maxUnits {
			at := level[0].def.At(level[0].def.Value)
			at.File = g.position(at.File)
			return manifest.Errorf(at, "units are nested more than %d deep, or there are more than %d: check that %s does not generate itself", maxDepth, maxUnits, level[0].id)
		}
		g.planAll(lists.Filter(level, g.stale))
		g.run(level, (*node).defines)
		level = g.children(level)
	}
	return g.ctx.Err()
}

// children are the units that the output of some units defines.
func (g *Graph) children(parents []*node) []*node {
	var out []*node
	for _, parent := range parents {
		for _, o := range parent.objects() {
			if !manifest.IsUnit(o.Object) {
				continue
			}
			id, key := ID{o.Kind, o.Namespace, o.Name}, nodeKey{o, parent}
			if parent.repeats(id, o) {
				continue
			}
			if g.nodes[key] == nil {
				n := &node{id: id, def: o, parent: parent, root: parent.root, sources: new(remoteSources)}
				n.destination = cmp.Or(DestinationOf(o.Object), manifest.WrapperDestination(o.Object), parent.destination)
				n.seed = cmp.Or(parent.seed, n)
				g.nodes[key] = n
			}
			out = append(out, g.nodes[key])
		}
	}
	return out
}

// repeats reports whether a definition in n's output is that of n or of a unit above it.
// A unit that redefines its own source is followed, since the controller will do so too.
func (n *node) repeats(id ID, o *Object) bool {
	source := func(o *Object) string {
		spec := o.Find("spec")
		return manifest.Canonical(cmp.Or(spec.Find("path"), spec.Find("source"), spec.Find("sources"), spec))
	}
	for up := n; up.def != nil; up = up.parent {
		if up.id == id && source(up.def) == source(o) {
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

// active are the units that count: the layout that no definition reads, and the rest.
func (g *Graph) active() []*node {
	unread := lists.Filter(g.layout, func(n *node) bool { return len(g.claims.readers[n.candidate.File]) == 0 })
	return withoutTakenVariants(append(unread, g.delivered...))
}
