// Package chart plans and renders Helm releases for Flux, Argo CD, kustomize, and charts that
// no unit names. What depends on hidden inputs, such as encrypted values, becomes an opaque
// (unknown) field or a gap (a part that is not rendered).
package chart

import (
	"path"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Values are Helm values.
type Values = map[string]any

// Chart is a Helm chart that is loaded when it is first rendered. Its function fields lazily answer,
// without rendering, whether the chart and its values can affect machine pools.
type Chart struct {
	Load func() (*helm.Chart, error)
	// downloads returns a digest of what the chart downloads. It is nil if that is not known.
	downloads   func() (digest string, ok bool)
	isUnrelated func() bool
	// anyTextMatches, if set, reports whether a source text of the chart matches, or cannot be read.
	anyTextMatches func(matches func(text string) bool) bool
	// machineKeys returns the value keys that machine-related templates read.
	machineKeys func() (keys *valuesfile.Chart, ok bool)
	// hasPoolsOffline reports whether the files at hand show pools. It is nil if Load downloads
	// nothing. hasPoolsInDependencies, if set, may also download, and is used for a chart that fails to load.
	hasPoolsOffline, hasPoolsInDependencies func() bool
	// loadedPools caches whether the loaded chart has pools.
	loadedPools manifest.Memo[*helm.Chart, bool]
	// The remaining fields are set only for a chart in git.
	// loadLocked, if set, follows a Chart.lock that is out of date, as Flux does.
	loadLocked func() (*helm.Chart, error)
	name       string
	files      []string
	// Digest covers the files that may change the output, and exactDigest all of them.
	Digest, exactDigest string
	textFacts
	// Examples are the classes of objects that any file of the chart names, including sample files that
	// templates read only if a value tells them to.
	Examples manifest.Content
	// remote is true if a dependency has to be downloaded.
	remote bool
	// topLevelKeys are the top-level values that have a default, or that a template names.
	topLevelKeys func() map[string]bool
	// localMachineKeys is machineKeys without the dependencies that have to be downloaded.
	localMachineKeys func() *valuesfile.Chart
	// controllerKeys returns the value keys of a chart that installs a controller of machines, or else nil.
	controllerKeys func() *valuesfile.Chart
}

// IsUnrelated reports whether all of the chart is available, and none of its texts names a machine kind.
func (c *Chart) IsUnrelated() bool { return c.isUnrelated != nil && c.isUnrelated() }

// Prefetch implements render.Chart.
func (c *Chart) Prefetch() { _, _ = c.Load() }

// Files implements render.Chart.
func (c *Chart) Files() []string { return c.files }

// Downloads implements render.Chart.
func (c *Chart) Downloads() (digest string, ok bool) {
	if c.downloads == nil {
		return "", false
	}
	return c.downloads()
}

// chartKey identifies a chart across revisions, and folderKey a chart within one revision.
type chartKey string

type folderKey struct {
	tree *revision.Tree
	dir  string
}

// Local returns the chart in a folder of a git source, and records it in r as an input of the unit
// (such as a HelmRelease), so that an edit of the chart changes the unit's digests.
func Local(r *render.Recipe, s *render.Source, dir string) *Chart {
	c := LocalWithoutExamples(r, s, dir)
	r.Content |= c.Examples
	return c
}

// LocalWithoutExamples is Local without adding Chart.Examples to the recipe's Content. The caller must
// add it if ReadsFiles is true for its values.
func LocalWithoutExamples(r *render.Recipe, s *render.Source, dir string) *Chart {
	g := r.Graph
	c := render.OncePerGraph(g, folderKey{s.Tree, dir}, func() *Chart { return inspectFolder(g, s.Tree, dir) })
	r.RecordSourceContent(s, c.Digest)
	r.RecordInCacheKey(c.exactDigest)
	r.Names = append(r.Names, c.name)
	r.Content |= c.content
	if c.readsFiles { // with .Files even a README may reach the output, so an edit of one forces a render
		r.RecordPossibleInput(c.exactDigest)
	}
	r.Remote = r.Remote || c.remote
	r.ListFiles(s, c.files, lists.Filter(c.files, func(name string) bool { return name == dir || path.Base(name) == discover.ChartFile }))
	return c
}

func findTopLevelKeys(g *render.Graph, t *revision.Tree, dir string, files []string) map[string]bool {
	keys := map[string]bool{}
	for key := range g.Store().File(t, path.Join(dir, "values.yaml")).Document().Fields() {
		keys[key] = true
	}
	for _, name := range files {
		text, _ := t.ReadFile(name) // loading the chart reports it
		for _, m := range valuesKey.FindAllSubmatch(text, -1) {
			keys[string(m[1])] = true
		}
	}
	return keys
}

var valuesKey = regexp.MustCompile(`\.Values(?:\.| +")([\w-]+)`) // also as an argument of index or get

// contentID identifies a file of a chart. Comments and layout of values.yaml do not count.
func contentID(g *render.Graph, t *revision.Tree, name string) string {
	if path.Base(name) != "values.yaml" || !t.IsFile(path.Join(path.Dir(name), discover.ChartFile)) {
		return t.ID(name)
	}
	return valuesID(g, t, name)
}

// valuesFileKey is the id of a file's content, with the extension that says how to parse it.
type valuesFileKey struct{ id, extension string }

// valuesID identifies the values in a file, however they are written.
func valuesID(g *render.Graph, t *revision.Tree, name string) string {
	return render.OncePerRenderer(g, valuesFileKey{t.ID(name), path.Ext(name)}, func() string {
		if f := g.Store().File(t, name); f.Err == nil && f.Stats.Documents == 0 && len(f.Other) == 1 {
			if text, err := manifest.ToJSON(f.Document()); err == nil {
				return manifest.Hash(string(text))
			}
		}
		return t.ID(name)
	})
}

// isValuesFile reports whether a file in a chart is named like an additional values file.
func isValuesFile(dir, name string) bool {
	relative := strings.TrimPrefix(name, dir+"/")
	first, _, _ := strings.Cut(relative, "/")
	switch {
	case !revision.Within(name, dir), relative == "values.yaml":
		return false
	case !strings.HasPrefix(path.Ext(name), ".y"):
		return false
	}
	return first == "ci" || strings.Contains(first, "values")
}

// ReadValues records values files. Their comments and layout do not count.
func ReadValues(r *render.Recipe, s *render.Source, names []string) {
	r.ReadAs(func(t *revision.Tree, name string) string { return valuesID(r.Graph, t, name) }, s, names)
}
