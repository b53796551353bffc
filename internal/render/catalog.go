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

// catalog renders the revision once more for the objects of one kind. The graph itself drops
// the kinds that no rule reads, and is not finished when a chart asks. It is nil if no file
// mentions the kind.
func (g *Graph) catalog(kind model.GroupKind) *Graph {
	if g.cataloging || g.Remote == nil || g.Remote.Cluster.ParserFor == nil {
		return nil
	}
	return g.catalogs.Get(catalogKey{g, kind}, func() *Graph {
		mentions := map[string]bool{}
		for _, name := range g.ManifestsWith(kind.Kind, kind.Group) {
			mentions[name] = true
		}
		// Kustomize generates ConfigMaps without naming the kind.
		generated := kind == manifest.ConfigMap
		if len(mentions) == 0 && !generated {
			return nil
		}
		r := &Renderer{Planner: g.Planner, Parse: g.Remote.Cluster.ParserFor(kind), Namespace: g.Namespace, Remote: g.Remote, GitDir: g.GitDir, RemoteURLs: g.RemoteURLs, cataloging: true}
		c, err := r.Graph(g.ctx, g.Input)
		if err != nil {
			return nil
		}
		c.run(c.active(), func(n *node) bool {
			mayHold := generated || slices.ContainsFunc(n.inputs, func(name string) bool { return mentions[name] })
			return mayHold && !n.Remote
		})
		return c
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
	files := lists.Concat(lists.Set(slices.Concat(g.Roots, g.Paths)), g.Tree.Files)
	return lists.Set(lists.Filter(files, discover.IsManifest))
}

// EveryManifest changes with any manifest of the revision, and with the dumps.
func (g *Graph) EveryManifest() string {
	return g.manifestIDs.Get(g, func() string {
		ids := lists.Map(g.manifestFiles(), g.Tree.ID)
		return manifest.Hash(append(ids, lists.Map(g.Lookup, func(f File) string { return string(f.Text) })...)...)
	})
}

// IsCatalog reports whether the graph only serves another one's `lookup`.
func (g *Graph) IsCatalog() bool { return g.cataloging }

// DeliveredObject finds an object of any kind that another unit delivers to the cluster of this
// one. It returns nil if there is none. An empty namespace, here or in the object, matches any.
func (r *Recipe) DeliveredObject(ref model.Reference) *Object {
	n := r.node
	if n.def == nil || ref.Name == "" {
		return nil
	}
	c := r.Graph.catalog(ref.GroupKind)
	if c == nil {
		return nil
	}
	i := slices.IndexFunc(c.delivered, func(other *node) bool { return other.id == n.id && other.root.candidate.File == n.root.candidate.File })
	if i < 0 {
		return nil
	}
	switch best := c.nearest(c.delivered[i], ref); len(best) {
	case 0:
		return nil
	case 1:
		return best[0]
	default:
		return &Object{Object: best[0].Object, Opaque: []Opaque{{Reason: "is defined twice"}}}
	}
}

// nearest is find for an object of a catalog.
func (g *Graph) nearest(asker *node, ref model.Reference) []*Object {
	var best []*Object
	most := 0
	for _, by := range g.active() {
		switch {
		case by == asker, by.destination != asker.destination:
			continue
		case by.def == nil && asker.parent.def != nil:
			continue // a loose file is not delivered, unless the release is in one too
		}
		for _, o := range by.objects() {
			if o.GroupKind() != ref.GroupKind || o.Name != ref.Name {
				continue
			}
			if ref.Namespace != "" && o.Namespace != "" && ref.Namespace != o.Namespace {
				continue
			}
			switch score := g.nearness(asker, provided{o, by}); {
			case score > most:
				best, most = []*Object{o}, score
			case score == 0, score < most:
			case !manifest.Equal(best[0].Object, o.Object):
				best = append(best, o)
			}
		}
	}
	return best
}
