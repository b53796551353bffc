// Package discover finds what a revision holds by its layout: kustomizations, charts and
// plain manifests. Which of them a Flux or Argo CD object delivers is decided when they
// are rendered.
package discover

import (
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Kind is a kind of layout unit: something to render that is found by its files, not by a Flux or Argo
// CD object.
type Kind string

// The kinds, as reports name them.
const (
	Manifests Kind = "Manifests"
	Kustomize Kind = "Kustomize"
	Chart     Kind = "Chart"
	Fleet     Kind = "FleetBundle"
	Helmfile  Kind = "Helmfile"
	Submodule Kind = "Submodule"
	// Template is a file from which another tool generates pools.
	Template Kind = "Template"
	// Values is a YAML or JSON mapping without a kind. It is no unit, but may configure a chart.
	Values Kind = "Values"
	// Settings are those of this program, which may declare releases. Discovery does not find them.
	Settings Kind = "Settings"
	// Link is a symbolic link that leads out of the input.
	Link Kind = "Link"
)

// Candidate is a file or folder that may be a unit.
type Candidate struct {
	Kind Kind
	// File is the manifest, or the file that makes its folder a unit.
	File string
	// Unlisted is true for a manifest beside a kustomization that has resources.
	Unlisted bool
}

// Options say where to look.
type Options struct {
	// Paths are folders and files. They are read whatever they are called.
	Paths []string
	// Skip reports whether a file or folder is left out.
	Skip func(name string) bool
}

// Layout is what a revision holds.
type Layout struct {
	// Candidates are in the order of their paths.
	Candidates []Candidate
	// Parsed are the files that were read as manifests, whatever they hold.
	Parsed []string
	// Stats count the files that were read and skipped.
	Stats model.ReadStats
}

// Find walks a revision, and parses its manifests.
func Find(t *revision.Tree, store *manifest.Store, o Options) Layout {
	w := walk(t, store, o)
	parsed := lists.FilterMap(w.found, func(c Candidate) (string, bool) { return c.File, c.Kind == Manifests })
	parallel.Each(parallel.Processors, parsed, func(_ int, name string) { store.File(t, name) })

	found := lists.FilterMap(w.found, func(c Candidate) (Candidate, bool) {
		if c.Kind != Manifests {
			return c, true
		}
		f := store.File(t, c.File)
		w.stats.Add(f.Stats)
		if len(f.Objects) > 0 || f.Relevant || f.Unsafe {
			return c, true
		}
		if IsHelmfile(t, store, c.File) {
			return Candidate{Kind: Helmfile, File: c.File}, true
		}
		return Candidate{Kind: Values, File: c.File}, f.Stats.Documents == 0 && f.Document().IsMap()
	})
	slices.SortStableFunc(found, func(a, b Candidate) int { return strings.Compare(a.File, b.File) })
	return Layout{Candidates: found, Parsed: parsed, Stats: w.stats}
}

func walk(t *revision.Tree, store *manifest.Store, o Options) *walker {
	w := &walker{tree: t, store: store, skip: o.Skip, seen: map[string]bool{}}
	for _, name := range o.Paths {
		switch {
		case t.IsSubmodule(name):
			w.add(Candidate{Kind: Submodule, File: name})
		case t.IsDir(name):
			w.visitFolder(name)
		case t.IsFile(name):
			w.add(Candidate{Kind: Manifests, File: name})
		}
		for ; len(w.links) > 0; w.links = w.links[1:] {
			w.visitLink(w.links[0])
		}
	}
	return w
}

// ChartFile makes a folder a Helm chart.
const ChartFile = "Chart.yaml"

// chartFolders hold parts of a chart, which are no manifests even if they parse.
var chartFolders = []string{"templates", "charts", "crds", "files", "ci", "tests"}

// IsChartData reports whether a file is in a chart's charts, crds or files folder, which templates may
// output.
func IsChartData(t *revision.Tree, name string) bool {
	return !slices.Contains([]string{"", "templates", "ci", "tests"}, chartFolder(t, name))
}

// IsChartTest reports whether a file belongs to the tests of a chart.
func IsChartTest(t *revision.Tree, name string) bool { return chartFolder(t, name) == "tests" }

// MayBeExtraValues reports whether a file lies in a chart, but is no part that Helm gives a meaning.
func MayBeExtraValues(t *revision.Tree, name string) bool {
	if chartFolder(t, name) != "" {
		return false
	}
	for dir := range revision.Ancestors(name) {
		if t.IsFile(path.Join(dir, ChartFile)) {
			return dir != path.Dir(name) || !slices.Contains(chartParts, path.Base(name))
		}
	}
	return false
}

var chartParts = []string{ChartFile, "values.yaml", "values.schema.json", "requirements.yaml"}

// chartFolder is the one of chartFolders that holds a file, or "".
func chartFolder(t *revision.Tree, name string) string {
	for dir := range revision.Ancestors(name) {
		if slices.Contains(chartFolders, path.Base(dir)) && t.IsFile(path.Join(path.Dir(dir), ChartFile)) {
			return path.Base(dir)
		}
	}
	return ""
}

var markers = map[string]Kind{
	ChartFile: Chart, "fleet.yaml": Fleet, "fleet.yml": Fleet, "helmfile.yaml": Helmfile, "helmfile.yaml.gotmpl": Helmfile,
}

// IsMarker reports whether a file makes its folder something that has to be rendered.
func IsMarker(name string) bool { return markerKind(name) != "" }

// helmfileFolder holds helmfiles of any name.
const helmfileFolder = "helmfile.d"

func markerKind(name string) Kind {
	if kustomize.IsFile(name) {
		return Kustomize
	}
	if path.Base(path.Dir(name)) == helmfileFolder && slices.Contains([]string{".yaml", ".yml", ".gotmpl"}, path.Ext(name)) {
		return Helmfile
	}
	return markers[path.Base(name)]
}

// IsManifest reports whether a file in a folder is read as manifests.
func IsManifest(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json", ".jsonl", ".ndjson", ".gz", ".tgz", ".tar", ".zip"}, strings.ToLower(path.Ext(name)))
}

type walker struct {
	tree  *revision.Tree
	store *manifest.Store
	skip  func(string) bool
	seen  map[string]bool
	found []Candidate
	// links are followed last, so that a file is known by its own name if it has one.
	links []string
	stats model.ReadStats
}

// markSeen reports whether a name is new, after resolving links.
func (w *walker) markSeen(name string) bool {
	if resolved, err := w.tree.Resolve(name); err == nil {
		name = resolved
	}
	before := len(w.seen)
	w.seen[name] = true
	return len(w.seen) > before
}

func (w *walker) add(c Candidate) {
	if w.markSeen(c.File) {
		w.found = append(w.found, c)
	}
}

func (w *walker) visitFolder(dir string) {
	if !w.markSeen(dir) {
		return
	}
	entries, err := w.tree.ReadDir(dir)
	if err != nil {
		w.found = append(w.found, Candidate{Kind: Manifests, File: dir}) // reading it reports the fault
	}
	isChart := w.tree.IsFile(path.Join(dir, ChartFile))
	kustomizationFile := kustomize.File(w.tree, dir)
	listsResources := kustomizationFile != "" && w.store.File(w.tree, kustomizationFile).Document().Find("resources").Exists()
	for _, e := range entries {
		switch name := path.Join(dir, e.Name()); {
		case Hidden(e.Name()), w.skip(name), isChart && slices.Contains(chartFolders, e.Name()):
			w.stats.SkippedFiles++
		case e.Type() == fs.ModeSymlink:
			w.links = append(w.links, name)
		case e.Type() == revision.Submodule:
			w.add(Candidate{Kind: Submodule, File: name})
		case e.IsDir():
			w.visitFolder(name)
		default:
			w.visitFile(name, listsResources)
		}
	}
}

func (w *walker) visitFile(name string, unlisted bool) {
	// Objects are often kept in files called kustomization.yaml or fleet.yaml.
	marker := IsMarker(name) && len(w.store.File(w.tree, name).Objects) == 0
	switch {
	case marker && path.Base(path.Dir(name)) == helmfileFolder:
		if w.markSeen(path.Dir(name) + "/*") { // the folder is one unit
			w.add(Candidate{Kind: markerKind(name), File: name})
		}
	case marker:
		w.add(Candidate{Kind: markerKind(name), File: name})
	case IsManifest(name):
		w.add(Candidate{Kind: Manifests, File: name, Unlisted: unlisted})
	default:
		w.stats.SkippedFiles++
		if w.generatesPools(name) {
			w.add(Candidate{Kind: Template, File: name})
		} else if IsHelmfile(w.tree, w.store, name) {
			w.add(Candidate{Kind: Helmfile, File: name})
		}
	}
}

var (
	templateTypes = []string{".j2", ".jinja", ".jinja2", ".tpl", ".tmpl", ".gotmpl", ".tftpl", ".template", ".envsubst", ".jsonnet", ".libsonnet", ".cue"}
	// deliveryFolders are the hidden folders in which people keep Flux and Argo CD objects.
	deliveryFolders = []string{".argo", ".argocd", ".flux", ".fluxcd", ".gitops"}
)

// Hidden reports whether a file or folder of this name is left out when a folder is searched.
func Hidden(name string) bool {
	if name == "." || name == ".." {
		return false
	}
	return strings.HasPrefix(name, ".") && !slices.Contains(deliveryFolders, name)
}

// IsTemplate reports whether a file is one from which another tool generates text.
func IsTemplate(name string) bool { return slices.Contains(templateTypes, path.Ext(name)) }

func (w *walker) generatesPools(name string) bool {
	if !IsTemplate(name) {
		return false
	}
	text, _ := w.tree.ReadFile(name) // a file that cannot be read generates nothing
	return manifest.ContentMentionedIn(string(text)).Has(manifest.Clusters)
}

func (w *walker) visitLink(name string) {
	switch _, err := w.tree.Resolve(name); {
	case errors.Is(err, revision.ErrOutside) && (IsManifest(name) || path.Ext(name) == ""):
		w.add(Candidate{Kind: Link, File: name})
	case w.tree.IsDir(name):
		w.visitFolder(name)
	case err == nil:
		w.visitFile(name, false)
	}
}
