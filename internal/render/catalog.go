package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// DeliveredObject answers Helm's `lookup` without a cluster. If a chart calls
//
//	{{ lookup "v1" "ConfigMap" "default" "sizes" }}
//
// and another Kustomization or release applies that ConfigMap to the same cluster, the chart gets that
// object. The result is nil if there is none, and is marked as unknown if there are several that differ.
// An empty namespace, in ref or in the object, matches any.
func (r *Recipe) DeliveredObject(ref model.Reference) *Object {
	n := r.node
	hasKnownCluster := n.isDefined() // by its HelmRelease or the like
	listsAllObjects := ref.Name == ""
	if !hasKnownCluster || listsAllObjects {
		return nil
	}
	catalog := r.Graph.catalogOf(ref.GroupKind)
	if catalog == nil {
		return nil
	}
	// The catalog has its own node for each unit. Find that of this unit, since the answer depends on who asks.
	i := slices.IndexFunc(catalog.defined, func(other *node) bool {
		return other.id == n.id && other.rootFile() == n.rootFile()
	})
	if i < 0 {
		return nil
	}
	switch best := catalog.findInCatalog(catalog.defined[i], ref); len(best) {
	case 0:
		return nil
	case 1:
		return best[0]
	default:
		return &Object{Object: best[0].Object, Opaque: []Opaque{{Reason: definedTwice}}}
	}
}

// catalogKey identifies the graph in which the objects of a kind are found.
type catalogKey struct {
	graph *Graph
	kind  model.GroupKind
}

// catalogOf returns a second graph of the same revision, which keeps the objects of one kind. The main
// graph cannot answer a `lookup`: it drops the kinds that no rule reads, and is unfinished when a chart
// asks. The result is nil if no file mentions the kind.
func (g *Graph) catalogOf(kind model.GroupKind) *Graph {
	canParseKind := g.Remote != nil && g.Remote.Cluster.ParserFor != nil
	if g.IsCatalog() || !canParseKind { // the charts in a catalog must not start further catalogs
		return nil
	}
	return g.catalogs.Get(catalogKey{g, kind}, func() *Graph { return g.buildCatalog(kind) })
}

// buildCatalog reads the revision again, and renders the units that may deliver the kind.
func (g *Graph) buildCatalog(kind model.GroupKind) *Graph {
	filesWithKind := lists.Set(g.ManifestsWith(kind.Kind, kind.Group))
	mayBeGenerated := kind == manifest.ConfigMap // a configMapGenerator does not name the kind
	showsFluxVersion := func(n *node) bool { return kind == model.DeploymentKind && n.installsFluxChart() }
	if len(filesWithKind) == 0 && !mayBeGenerated && !slices.ContainsFunc(g.activeNodes(), showsFluxVersion) {
		return nil
	}

	catalog, err := g.catalogRenderer(kind).Graph(g.ctx, g.Input)
	if err != nil {
		return nil
	}
	catalog.renderNodes(catalog.activeNodes(), func(n *node) bool {
		mayDeliverKind := mayBeGenerated || slices.ContainsFunc(n.inputFiles, func(name string) bool { return filesWithKind[name] })
		needsDownload := n.Remote
		return mayDeliverKind && !needsDownload || showsFluxVersion(n)
	})
	return catalog
}

// catalogRenderer returns the renderer that the catalogs of a kind share, so that all revisions parse and build
// what they have in common once.
func (r *Renderer) catalogRenderer(kind model.GroupKind) *Renderer {
	return r.catalogRenderers.Get(kind, func() *Renderer {
		parse := r.Remote.Cluster.ParserFor(kind)
		return &Renderer{
			Planner:    r.Planner,
			Parse:      parse,
			Namespace:  r.Namespace,
			Remote:     r.Remote,
			GitDir:     r.GitDir,
			RemoteURLs: r.RemoteURLs,
			chartCache: r.chartCache,
			store:      &manifest.Store{Parse: parse}, // Two revisions may ask for their catalogs at once.
			serves:     r,
		}
	})
}

// IsCatalog reports whether the graph only serves another one's `lookup`.
func (g *Graph) IsCatalog() bool { return g.serves != nil }

// findInCatalog returns the objects named ref that other units deliver to the requester's cluster. If
// clusters/dev and clusters/prod both have one, rankProvider prefers the one nearer to the requester. The
// result has several objects only if they have the same rank and different content.
func (g *Graph) findInCatalog(requester *node, ref model.Reference) []*Object {
	var best []*Object
	bestScore := ruledOut
	for _, provider := range g.activeNodes() {
		switch {
		case provider == requester, provider.destination != requester.destination:
			continue
		case provider.isDiscovered() && requester.parent.isDefined():
			continue // Flux or Argo CD applies the requester, but nothing shows that this file is applied
		}
		for _, o := range provider.objects() {
			if o.GroupKind() != ref.GroupKind || o.Name != ref.Name {
				continue
			}
			if ref.Namespace != "" && o.Namespace != "" && ref.Namespace != o.Namespace {
				continue
			}
			switch score := g.rankProvider(requester, providedObject{o, provider}); {
			case score > bestScore:
				best, bestScore = []*Object{o}, score
			case score == ruledOut:
				continue
			case score == bestScore && !manifest.Equal(best[0].Object, o.Object):
				best = append(best, o)
			}
		}
	}
	return best
}
