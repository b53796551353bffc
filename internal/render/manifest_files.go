package render

import (
	"bytes"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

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

// Manifests parses a file. It returns nil for one that is missing or is no manifest.
func (g *Graph) Manifests(name string) *manifest.File {
	if !discover.IsManifest(name) || !g.Tree.IsFile(name) {
		return nil
	}
	return g.store.File(g.Tree, name)
}

// Approvals lists the approval ConfigMaps in charts, and in files that no unit delivers.
func (g *Graph) Approvals() []*model.Object {
	objects := lists.FlatMap(g.discovered, (*node).objects)
	visitedCharts := map[Chart]bool{nil: true}                 // nil skips the units without a chart
	for _, n := range slices.Concat(g.discovered, g.defined) { // a chart may not render
		if visitedCharts[n.lastChart()] {
			continue
		}
		visitedCharts[n.lastChart()] = true
		for _, name := range n.lastChart().Files() {
			if g.IsApproval(g.Tree, name) {
				objects = append(objects, lists.Map(g.store.File(g.Tree, name).Objects, func(o *model.Object) *Object { return &Object{Object: o} })...)
			}
		}
	}
	return lists.FilterMap(objects, func(o *Object) (*model.Object, bool) {
		if _, ok := o.Label(manifest.ApprovalLabel); !ok {
			return nil, false
		}
		return o.Relabel(g.positionFile).Object, true
	})
}
