// Package chart plans and renders Helm releases for Flux, Argo CD, kustomize, and charts that
// no unit names. It turns what depends on hidden inputs into opaque fields and gaps.
package chart

import (
	"cmp"
	"context"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Values are those of a chart, whose shape only the chart knows.
type Values = map[string]any

// Chart is a Helm chart that is loaded when it is first rendered.
type Chart struct {
	Load func() (*helm.Chart, error)
	// downloads is nil if they are not known.
	downloads func() (digest string, ok bool)
	// unrelated answers IsUnrelated.
	unrelated func() bool
	// anyText, if set, reports whether a text that the output may come from matches, or cannot be read.
	anyText func(matches func(text string) bool) bool
	// machineKeys answers KeysOf.
	machineKeys func() (keys *valuesfile.Chart, ok bool)
	// poolsAtHand answers PoolsAtHand, and is nil if Load downloads nothing. poolsInParts, if set,
	// searches a chart that does not load.
	poolsAtHand, poolsInParts func() bool
	// loadedPools keeps the search of the loaded chart, which many units share.
	loadedPools manifest.Memo[*helm.Chart, bool]
	// The rest is known only of a chart in a git source.
	// loadLocked, if set, follows a Chart.lock that is out of date, as Flux does.
	loadLocked func() (*helm.Chart, error)
	name       string
	files      []string
	// Digest covers the files that may change the output, and exact all of them.
	Digest, exact string
	facts
	// Examples is the content of the files that no template reads, unless its values tell it to.
	Examples manifest.Content
	// remote is true if a dependency has to be downloaded.
	remote bool
	// keys are the top-level values that have a default, or that a template names.
	keys func() map[string]bool
	// ownKeys is KeysOf without the dependencies that have to be downloaded.
	ownKeys func() *valuesfile.Chart
}

// IsUnrelated reports whether all of the chart is at hand, and NamesMachines is false for it.
func (c *Chart) IsUnrelated() bool { return c.unrelated != nil && c.unrelated() }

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

// chartKey identifies a chart in all revisions, and folderKey a chart of one.
type chartKey string

type folderKey struct {
	tree *revision.Tree
	dir  string
}

// Local records a chart in a git source as an input.
func Local(r *render.Recipe, s *render.Source, dir string) *Chart {
	c := WithoutExamples(r, s, dir)
	r.Content |= c.Examples
	return c
}

// WithoutExamples is Local for a caller that adds Chart.Examples if ReadsFiles is true for its values.
func WithoutExamples(r *render.Recipe, s *render.Source, dir string) *Chart {
	g := r.Graph
	c := render.OncePerGraph(g, folderKey{s.Tree, dir}, func() *Chart { return inspect(g, s.Tree, dir) })
	r.Record(s.Coverage(), c.Digest)
	r.Record(render.InCacheKey, c.exact)
	r.Names = append(r.Names, c.name)
	r.Content |= c.content
	if c.readsFiles {
		r.Record(render.Incidental, c.exact)
	}
	r.Remote = r.Remote || c.remote
	r.ListFiles(s, c.files, lists.Filter(c.files, func(name string) bool { return name == dir || path.Base(name) == discover.ChartFile }))
	return c
}

// inspect finds the files of a chart and of its local dependencies.
func inspect(g *render.Graph, t *revision.Tree, dir string) *Chart {
	c := &Chart{name: g.Store().File(t, path.Join(dir, discover.ChartFile)).Document().Find("name").Text()}
	var digest, exact []string
	seen := map[string]bool{}
	// A chart is spread if it has links or local dependencies, and whole if it needs no download.
	spread, whole := false, true
	for queue := t.Files(dir); len(queue) > 0; queue = queue[1:] {
		name := queue[0]
		if seen[name] {
			continue
		}
		seen[name] = true
		resolved, _ := t.Resolve(name) // a broken link has no content
		if resolved != name && resolved != "" {
			queue, spread = append(queue, t.Files(resolved)...), true
		}
		exact = append(exact, name, resolved, t.ID(name))
		spread = spread || !revision.Within(name, dir)
		if !render.Configures(name) {
			continue
		}
		c.files = append(c.files, name)
		// A unit that uses a values file records it.
		if !isValuesFile(dir, name) && !g.IsApproval(t, name) {
			digest = append(digest, strings.TrimPrefix(name, dir+"/"), contentID(g, t, name))
		}
		if base := path.Base(name); base != discover.ChartFile && base != "requirements.yaml" {
			continue
		}
		for _, dependency := range g.Store().File(t, name).Document().Find("dependencies").Items() {
			url := dependency.Find("repository").Text()
			if local, ok := strings.CutPrefix(url, "file://"); ok {
				queue, spread = append(queue, t.Files(path.Join(path.Dir(name), local))...), true
			} else if url != "" && !t.IsDir(path.Join(path.Dir(name), "charts")) {
				c.remote, c.content, whole = true, render.AnyContent, false
			} else if url != "" && path.Dir(name) == dir { // Helm downloads none for a subchart
				whole = whole && isVendored(g, t, dir, dependency)
			}
			if t != g.Other { // a base does not vouch for a chart of the change
				g.NoteURL(url)
			}
		}
	}
	c.Digest, c.exact = manifest.Hash(digest...), manifest.Hash(exact...)
	return render.OncePerRenderer(g, chartKey(c.exact), func() *Chart {
		c.keys = sync.OnceValue(func() map[string]bool { return keysOf(g, t, dir, c.files) })
		reachable := c.files
		if !spread {
			reachable = reachableFiles(g, t, dir, c.files)
		}
		all := factsOf(g, t, c.files)
		c.Examples = all.content
		all.content &= factsOf(g, t, reachable).content | ^manifest.Definitions // an example defines no unit
		c.add(all)
		if c.readsFiles { // hidden ones too
			reachable = lists.Filter(slices.Sorted(maps.Keys(seen)), func(name string) bool { return path.Ext(name) != ".md" })
		}
		c.anyText = func(matches func(string) bool) bool { return anyTextOf(t, reachable, matches) }
		c.unrelated = sync.OnceValue(func() bool {
			return whole && !slices.ContainsFunc(reachable, func(name string) bool { return fileNamesMachines(g, t, name) })
		})
		c.ownKeys = sync.OnceValue(func() *valuesfile.Chart { return keysInTree(g, t, dir, c.files) })
		c.machineKeys = sync.OnceValues(func() (*valuesfile.Chart, bool) {
			if whole {
				return c.ownKeys(), true
			}
			keys, ok := keysInPackage(g, c)
			return cmp.Or(keys, c.ownKeys()), ok || c.ownKeys() != nil
		})
		showsPools := func(ctx context.Context) bool {
			return c.ownKeys() != nil || !whole && dependenciesShowPools(ctx, g, t, dir)
		}
		c.poolsAtHand = sync.OnceValue(func() bool { return showsPools(fetch.Offline(g.Context())) })
		c.poolsInParts = sync.OnceValue(func() bool { return showsPools(g.Context()) })
		declared := dependenciesOf(g, t, dir)
		c.downloads = func() (string, bool) { return declared.digest(g) }
		c.Load = sync.OnceValues(func() (*helm.Chart, error) { return loadFolder(g, helm.Load, t, dir, declared) })
		if t.IsFile(path.Join(dir, "Chart.lock")) || t.IsFile(path.Join(dir, "requirements.lock")) {
			c.loadLocked = sync.OnceValues(func() (*helm.Chart, error) { return loadFolder(g, helm.LoadLocked, t, dir, declared) })
		}
		return c
	})
}

func keysOf(g *render.Graph, t *revision.Tree, dir string, files []string) map[string]bool {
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
			if text, err := manifest.JSON(f.Document()); err == nil {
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
