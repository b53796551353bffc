package render

import (
	"bytes"
	"slices"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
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

// EveryManifest returns a cached digest of all manifests of the revision, and of the files of --lookup,
// which answer Helm's `lookup`.
func (g *Graph) EveryManifest() string {
	return g.manifestDigests.Get(g, func() string {
		contentIDs := lists.Map(g.manifestFiles(), g.Tree.ID)
		lookupTexts := lists.Map(g.Lookup, func(f File) string { return string(f.Text) })
		return manifest.Hash(append(contentIDs, lookupTexts...)...)
	})
}

// Manifests parses a file. It returns nil for one that is missing or is no manifest.
func (g *Graph) Manifests(name string) *manifest.File {
	if !discover.IsManifest(name) || !g.Tree.IsFile(name) {
		return nil
	}
	return g.store.File(g.Tree, name)
}

// Approvals lists the ConfigMaps of the approve command that the output of Flux and Argo CD objects may
// lack: those in files that none of them delivers, and those in charts.
func (g *Graph) Approvals() []*model.Object {
	undelivered := lists.FlatMap(g.discovered, (*node).objects)
	return lists.FilterMap(append(undelivered, g.approvalsInCharts()...), func(o *Object) (*model.Object, bool) {
		if !manifest.IsApproval(o.Object) {
			return nil, false
		}
		withDisplayPaths := o.Relabel(g.positionFile)
		return withDisplayPaths.Object, true
	})
}

type approvalLabelKey string

// lacksApprovalLabel spares parsing a file such as approval.go. It is false for an archive or another encoding.
func (g *Graph) lacksApprovalLabel(t *revision.Tree, name string) bool {
	return OncePerRenderer(g, approvalLabelKey(t.ID(name)), func() bool {
		text, _ := t.ReadFile(name) // A file that cannot be read approves nothing.
		isPlainText := utf8.Valid(text) && bytes.IndexByte(text, 0) < 0
		mayEscapeLabel := bytes.Contains(text, []byte(`\/`)) || bytes.Contains(text, []byte(`\u`))
		return isPlainText && !mayEscapeLabel && !bytes.Contains(text, []byte(manifest.ApprovalLabel))
	})
}

// approvalsInCharts reads approvals straight from the files of all charts, since a chart may fail to render.
func (g *Graph) approvalsInCharts() []*Object {
	var approvals []*Object
	visited := map[Chart]bool{}
	for _, unit := range slices.Concat(g.discovered, g.defined) {
		chart := unit.lastChart()
		if chart == nil || visited[chart] {
			continue
		}
		visited[chart] = true

		for _, name := range chart.Files() {
			if !g.IsApproval(g.Tree, name) {
				continue
			}
			for _, o := range g.store.File(g.Tree, name).Objects {
				approvals = append(approvals, &Object{Object: o})
			}
		}
	}
	return approvals
}
