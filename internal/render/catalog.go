package render

import (
	"bytes"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// catalogKey identifies the graph in which the objects of a kind are found.
type catalogKey struct {
	graph *Graph
	kind  model.GroupKind
}

// catalogOf returns a catalog: a second graph of units for the same revision, which keeps the objects
// of one kind to answer Helm's `lookup`. The main graph cannot, since it drops the kinds that no rule
// reads and is unfinished when a chart asks. The result is nil if no file mentions the kind.
func (g *Graph) catalogOf(kind model.GroupKind) *Graph {
	if g.isCatalog || g.Remote == nil || g.Remote.Cluster.ParserFor == nil {
		return nil
	}
	return g.catalogs.Get(catalogKey{g, kind}, func() *Graph {
		filesWithKind := map[string]bool{}
		for _, name := range g.ManifestsWith(kind.Kind, kind.Group) {
			filesWithKind[name] = true
		}
		// Kustomize generates ConfigMaps without naming the kind.
		generated := kind == manifest.ConfigMap
		if len(filesWithKind) == 0 && !generated {
			return nil
		}
		r := &Renderer{Planner: g.Planner, Parse: g.Remote.Cluster.ParserFor(kind), Namespace: g.Namespace, Remote: g.Remote, GitDir: g.GitDir, RemoteURLs: g.RemoteURLs, isCatalog: true}
		catalog, err := r.Graph(g.ctx, g.Input)
		if err != nil {
			return nil
		}
		catalog.renderNodes(catalog.activeNodes(), func(n *node) bool {
			mayDeliverKind := generated || slices.ContainsFunc(n.inputFiles, func(name string) bool { return filesWithKind[name] })
			return mayDeliverKind && !n.Remote
		})
		return catalog
	})
}

// ManifestsWith lists the manifests that contain all of the words. It reads every manifest,
// since the graph keeps no text, so it is for questions that few changes raise.
func (g *Graph) ManifestsWith(words ...string) []string {
	var out []string
	for _, name := range g.manifestFiles() {
		text, _ := g.Tree.ReadFile(name) // a file that cannot be read contains nothing
		isMissing := func(word string) bool { return !bytes.Contains(text, []byte(word)) }
		if !slices.ContainsFunc(words, isMissing) {
			out = append(out, name)
		}
	}
	return out
}

// manifestFiles lists the manifests of the input. Outside a git repository the tree is the
// whole disk, so its root must not be searched.
func (g *Graph) manifestFiles() []string {
	files := lists.FlatMap(lists.SortedUnique(slices.Concat(g.Roots, g.Paths)), g.Tree.Files)
	return lists.SortedUnique(lists.Filter(files, discover.IsManifest))
}

// EveryManifest returns a digest of all manifests of the revision and of the dumps for `lookup`.
func (g *Graph) EveryManifest() string {
	return g.manifestDigests.Get(g, func() string {
		ids := lists.Map(g.manifestFiles(), g.Tree.ID)
		return manifest.Hash(append(ids, lists.Map(g.Lookup, func(f File) string { return string(f.Text) })...)...)
	})
}

// IsCatalog reports whether the graph only serves another one's `lookup`.
func (g *Graph) IsCatalog() bool { return g.isCatalog }

// DeliveredObject finds an object of any kind that another unit delivers to the cluster of this
// one. It returns nil if there is none. An empty namespace, here or in the object, matches any.
func (r *Recipe) DeliveredObject(ref model.Reference) *Object {
	n := r.node
	if n.definition == nil || ref.Name == "" {
		return nil
	}
	catalog := r.Graph.catalogOf(ref.GroupKind)
	if catalog == nil {
		return nil
	}
	// Find this unit in the catalog, since the choice among objects depends on which unit asks.
	i := slices.IndexFunc(catalog.defined, func(other *node) bool {
		return other.id == n.id && other.layoutRoot.candidate.File == n.layoutRoot.candidate.File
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

// findInCatalog returns the objects named ref that other units deliver to the requester's cluster. It
// keeps those whose unit is nearest to the requester, and returns several only if they differ.
func (g *Graph) findInCatalog(requester *node, ref model.Reference) []*Object {
	var best []*Object
	bestScore := 0
	for _, provider := range g.activeNodes() {
		switch {
		case provider == requester, provider.destination != requester.destination:
			continue
		case provider.definition == nil && requester.parent.definition != nil:
			continue // a file that no definition delivers counts only if the requester is in one too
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
			case score == 0, score < bestScore: // ruled out, or outranked
			case !manifest.Equal(best[0].Object, o.Object):
				best = append(best, o)
			}
		}
	}
	return best
}
