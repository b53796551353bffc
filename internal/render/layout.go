package render

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// findLayout plans the layout units: the charts, kustomizations and manifests that are found by
// scanning the files, and not through a Flux or Argo CD object. It drops those that another layout unit
// includes.
func (g *Graph) findLayout() {
	var candidates []discover.Candidate
	if g.Kustomization == "" {
		found := discover.Find(g.Tree, g.store, discover.Options{Paths: g.Paths, Skip: g.Ignored})
		candidates = found.Candidates
		g.parsedFiles = found.Parsed
		g.Stats = found.Stats
	} else if g.Tree.Exists(g.Kustomization) {
		file := cmp.Or(kustomize.File(g.Tree, g.Kustomization), path.Join(g.Kustomization, "kustomization.yaml"))
		candidates = []discover.Candidate{{Kind: discover.Kustomize, File: file}}
		g.Stats.Files = 1
	}

	candidates = slices.DeleteFunc(candidates, func(c discover.Candidate) bool { return c.Kind == discover.Helmfile && g.IsSettings(c.File) })
	g.looseValuesFiles = lists.FilterMap(candidates, func(c discover.Candidate) (string, bool) {
		return c.File, c.Kind == discover.Values && !g.Tree.IsFile(path.Join(path.Dir(c.File), discover.ChartFile))
	})

	// Folders come first, because the files that they include need no unit.
	folders := lists.FlatMap(lists.Filter(candidates, func(c discover.Candidate) bool { return c.Kind != discover.Manifests && c.Kind != discover.Values }), g.planLayout)
	included := map[string]bool{}
	for _, n := range folders {
		selected := g.Selected(n.candidate.File)
		for _, name := range n.deliveredFiles {
			switch {
			case name == n.candidate.File: // a unit does not replace itself
			case !selected && g.Selected(name): // what the user names is checked even if something else includes it
			case n.Cyclic && kustomize.IsFile(name): // otherwise no member of the cycle would remain
			default:
				included[name] = true
			}
		}
	}

	g.layout = lists.Filter(folders, func(n *node) bool {
		return !included[n.candidate.File] && g.store.File(g.Tree, n.candidate.File).Document().Find("kind").Text() != "Component"
	})
	for _, c := range candidates {
		if c.Kind == discover.Manifests && !included[c.File] {
			g.layout = append(g.layout, g.planLayout(c)...)
		}
	}

	// The Helm releases that the settings declare, and the objects that the caller gives, each form a
	// unit too.
	if len(g.Releases) > 0 && g.Kustomization == "" {
		g.layout = append(g.layout, g.newSettingsNode())
	}
	if len(g.Objects) > 0 {
		g.layout = append(g.layout, g.newGivenObjectsNode())
	}
}

func (g *Graph) planLayout(c discover.Candidate) []*node {
	var nodes []*node
	for _, r := range g.Planner.Layout(g, c) {
		r.Seal()
		nodes = append(nodes, r.node)
	}
	return nodes
}

// NewRecipe starts the recipe of a layout unit.
func (g *Graph) NewRecipe(c discover.Candidate) *Recipe {
	n := &node{candidate: c, id: ID{Kind: string(c.Kind), Name: c.File}}
	n.layoutRoot = n
	if discover.IsMarker(c.File) && c.Kind != discover.Manifests {
		n.id.Name = path.Dir(c.File)
	}
	r := g.recipeFor(n)
	r.Names = []string{n.id.Name}
	r.RecordInCacheKey(n.id.Kind, c.File)
	return r
}

// Distinguish gives a layout unit its own name and destination, if several make the same objects.
func (r *Recipe) Distinguish(name, destination string) {
	r.node.id.Name, r.node.destination = name, destination
}

// LooseValues lists the files outside of charts that may hold values.
func (g *Graph) LooseValues() []string { return g.looseValuesFiles }

// newGivenObjectsNode makes a unit of Input.Objects.
func (g *Graph) newGivenObjectsNode() *node {
	r := g.NewRecipe(discover.Candidate{Kind: discover.Manifests})
	r.Immediate = true
	r.RecordInCacheKey(fmt.Sprintf("%p", r.UnitInfo)) // a unique key: no other revision may share this output
	r.AddStep(func(out *Output) {
		for _, o := range g.Objects {
			out.Objects = append(out.Objects, (&Object{Object: o}).Relabel(func(name string) string { return External + name }))
		}
	})
	r.Seal()
	return r.node
}

// ParsedFiles lists the files that discovery read as manifests, whatever they hold.
func (g *Graph) ParsedFiles() []string { return g.parsedFiles }
