package render

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// values are those of a chart, whose shape only the chart knows.
type values = map[string]any

// chart is a Helm chart that is loaded when it is first rendered.
type chart struct {
	load func() (*helm.Chart, error)
	// The rest is known only of a chart in a git source.
	// loadLocked, if set, follows a Chart.lock that is out of date, as Flux does.
	loadLocked func() (*helm.Chart, error)
	name       string
	files      []string
	// digest covers the files that may change the output, and exact all of them.
	digest, exact string
	content       manifest.Content
	// remote is true if a dependency has to be downloaded.
	remote     bool
	usesLookup bool
	// keys are the top-level values that the templates use.
	keys map[string]bool
	// readsFiles is true if a template may read any file of the chart.
	readsFiles bool
}

const anything = manifest.Definitions | manifest.Values | manifest.Clusters | manifest.Machines

type localChart struct {
	tree *revision.Tree
	dir  string
}

// localChart records a chart in a git source as an input.
func (r *recipe) localChart(s *origin, dir string) *chart {
	g := r.graph
	c := g.local.Get(localChart{s.tree, dir}, func() *chart { return g.inspect(s.tree, dir) })
	r.dependOnFiles(s, c.digest)
	r.exact, r.names = append(r.exact, c.exact), append(r.names, c.name)
	r.content |= c.content
	if c.readsFiles {
		r.incidental += c.exact
	}
	if c.usesLookup { // any file may deliver what it looks up
		r.incidental += g.everyManifest()
	}
	r.remote = r.remote || c.remote
	if s.label == "" {
		r.inputs = append(r.inputs, c.files...)
	}
	if s.own {
		r.claims = append(r.claims, lists.Filter(c.files, func(name string) bool { return name == dir || path.Base(name) == discover.ChartFile })...)
	}
	return c
}

// inspect finds the files of a chart and of its local dependencies.
func (g *Graph) inspect(t *revision.Tree, dir string) *chart {
	c := &chart{name: g.store.File(t, path.Join(dir, discover.ChartFile)).Document().Find("name").Text()}
	var digest, exact []string
	seen := map[string]bool{}
	for queue := t.Files(dir); len(queue) > 0; queue = queue[1:] {
		name := queue[0]
		if seen[name] {
			continue
		}
		seen[name] = true
		resolved, _ := t.Resolve(name) // a broken link has no content
		if resolved != name && resolved != "" {
			queue = append(queue, t.Files(resolved)...)
		}
		if exact = append(exact, name, resolved, t.ID(name)); !configures(name) {
			continue
		}
		c.files = append(c.files, name)
		// A unit that uses a values file records it.
		if !isValuesFile(dir, name) && !g.isApproval(t, name) {
			digest = append(digest, strings.TrimPrefix(name, dir+"/"), g.contentID(t, name))
		}
		if base := path.Base(name); base != discover.ChartFile && base != "requirements.yaml" {
			continue
		}
		for _, dependency := range g.store.File(t, name).Document().Find("dependencies").Items() {
			url := dependency.Find("repository").Text()
			if local, ok := strings.CutPrefix(url, "file://"); ok {
				queue = append(queue, t.Files(path.Join(path.Dir(name), local))...)
			} else if url != "" && !t.IsDir(path.Join(path.Dir(name), "charts")) {
				c.remote, c.content = true, anything
			}
			g.NoteURL(url)
		}
	}
	c.digest, c.exact = manifest.Hash(digest...), manifest.Hash(exact...)
	return g.charts.Get(c.exact, func() *chart {
		c.keys = map[string]bool{}
		for _, name := range c.files {
			text, _ := t.ReadFile(name) // loading the chart reports it
			if c.content |= manifest.Mentioned(string(text)); revision.IsArchive(name) {
				c.content = anything
			}
			for _, m := range valuesKey.FindAllSubmatch(text, -1) {
				c.keys[string(m[1])] = true
			}
			c.readsFiles = c.readsFiles || bytes.Contains(text, []byte(".Files")) || revision.IsArchive(name)
			c.usesLookup = c.usesLookup || lookupCall.Match(text)
		}
		c.load = sync.OnceValues(func() (*helm.Chart, error) { return g.loadFolder(helm.Load, t, dir) })
		if t.IsFile(path.Join(dir, "Chart.lock")) || t.IsFile(path.Join(dir, "requirements.lock")) {
			c.loadLocked = sync.OnceValues(func() (*helm.Chart, error) { return g.loadFolder(helm.LoadLocked, t, dir) })
		}
		return c
	})
}

type chartLoader func(context.Context, fs.FS, string, helm.Resolver) (*helm.Chart, error)

// loadFolder loads a chart with its remote dependencies. --unrelated excuses the chart only if it
// names every missing one, so the error is about one that it does not name.
func (g *Graph) loadFolder(load chartLoader, t *revision.Tree, dir string) (*helm.Chart, error) {
	var mu sync.Mutex
	missing := map[string]error{}
	loaded, err := load(g.ctx, t, dir, func(_ context.Context, d helm.Dependency) ([]byte, error) {
		archive, err := g.download("its chart depends on the remote chart "+d.Name, d.Repository, d.Name, d.Version)
		if err != nil && !g.unrelated(d.Name) {
			mu.Lock()
			defer mu.Unlock()
			missing[d.Name+" "+d.Version] = err
		}
		return archive, err
	})
	if first, ok := errors.AsType[*remoteError](err); ok && g.unrelated(first.name) && len(missing) > 0 {
		return nil, missing[slices.Min(slices.Collect(maps.Keys(missing)))]
	}
	return loaded, err
}

var (
	valuesKey  = regexp.MustCompile(`\.Values\.(\w+)`)
	lookupCall = regexp.MustCompile(`[\s({]lookup\s+["($.]`)
)

// contentID identifies a file of a chart. Comments and layout of values.yaml do not count.
func (g *Graph) contentID(t *revision.Tree, name string) string {
	if path.Base(name) != "values.yaml" || !t.IsFile(path.Join(path.Dir(name), discover.ChartFile)) {
		return t.ID(name)
	}
	return g.valuesID(t, name)
}

// valuesID identifies the values in a file, however they are written.
func (g *Graph) valuesID(t *revision.Tree, name string) string {
	if f := g.store.File(t, name); f.Err == nil && f.Stats.Documents == 0 && len(f.Other) == 1 {
		if text, err := manifest.JSON(f.Document()); err == nil {
			return manifest.Hash(string(text))
		}
	}
	return t.ID(name)
}

// isValuesFile reports whether a file in a chart is named like an additional values file.
func isValuesFile(dir, name string) bool {
	relative := strings.TrimPrefix(name, dir+"/")
	first, _, _ := strings.Cut(relative, "/")
	return revision.Within(name, dir) && relative != "values.yaml" && strings.HasPrefix(path.Ext(name), ".y") && (first == "ci" || strings.Contains(first, "values"))
}

// remoteChart records a published chart as an input.
func (r *recipe) remoteChart(url, name, version string) *chart {
	g := r.graph
	r.depend(name, version)
	r.dependSecretly(url)
	r.names, r.content, r.remote = append(r.names, cmp.Or(name, path.Base(url))), anything, true
	g.NoteURL(url)
	return g.charts.Get(manifest.Hash(url, name, version), func() *chart {
		return &chart{load: sync.OnceValues(func() (*helm.Chart, error) {
			archive, err := g.download("its chart is remote", url, name, version)
			if err != nil {
				return nil, err
			}
			return helm.LoadArchive(archive)
		})}
	})
}

func (g *Graph) download(what, url, name, version string) (archive []byte, err error) {
	if err = fetch.ErrDisabled; g.Remote != nil {
		archive, err = g.Remote.Chart(g.ctx, url, name, version)
	}
	if err != nil {
		return nil, &remoteError{what, name, err}
	}
	return archive, nil
}

// mentioned classifies the objects that values may carry into a chart's output.
func mentioned(v checks.Value) (c manifest.Content) {
	manifest.Leaves(v, func(leaf checks.Value) {
		if text := leaf.Text(); strings.ContainsAny(text, "/CS") {
			c |= manifest.Mentioned(text)
		}
	})
	return c
}

// valuesFiles merges values files in order.
func valuesFiles(files []File) (values, error) {
	merged := values{}
	for _, f := range files {
		parsed, err := helm.ParseValues(f.Text)
		if err != nil {
			line := 1
			if m := errorLine.FindStringSubmatch(err.Error()); m != nil {
				line, _ = strconv.Atoi(m[1]) // the pattern has only digits
			}
			return nil, manifest.Errorf(checks.Position{File: f.Name, Line: line}, "not valid YAML, or not a map of values")
		}
		merged = helm.MergeValues(merged, parsed)
	}
	return merged, nil
}

var errorLine = regexp.MustCompile(`line (\d{1,9}):`)
