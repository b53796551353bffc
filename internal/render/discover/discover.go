// Package discover finds what a revision holds by its layout: kustomizations, charts and
// plain manifests. Which of them a Flux or Argo CD object delivers is decided when they
// are rendered.
package discover

import (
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

// Kind says which tool would render a file or folder, to judge by the files alone.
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
	// Values is a YAML or JSON mapping without a kind. It is not rendered, but may configure a chart.
	Values Kind = "Values"
	// Settings are those of this program, which may declare releases. Discovery does not find them.
	Settings Kind = "Settings"
	// Link is a symbolic link that leads out of the input.
	Link Kind = "Link"
)

// Candidate is a file or folder that may have to be rendered.
type Candidate struct {
	Kind Kind
	// File is the manifest, or the file that marks its folder, such as Chart.yaml.
	File string
	// Unlisted is true for a manifest beside a kustomization that has resources, and so may not be
	// deployed unless a kustomization lists it.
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
		return classifyByContent(t, store, c, f)
	})
	slices.SortStableFunc(found, func(a, b Candidate) int { return strings.Compare(a.File, b.File) })
	return Layout{Candidates: found, Parsed: parsed, Stats: w.stats}
}

// classifyByContent says what a file is that was taken for a manifest by its name. keep is false if it is of
// no interest, like a manifest with only kinds that no rule reads.
func classifyByContent(t *revision.Tree, store *manifest.Store, c Candidate, f *manifest.File) (classified Candidate, keep bool) {
	hasErrorToReport := f.Relevant || f.Unsafe
	if len(f.Objects) > 0 || hasErrorToReport {
		return c, true
	}
	if IsHelmfile(t, store, c.File) {
		return Candidate{Kind: Helmfile, File: c.File}, true
	}
	return Candidate{Kind: Values, File: c.File}, !hasKubernetesObjects(f) && f.Document().IsMap()
}

// hasKubernetesObjects counts objects of any kind, unlike f.Objects.
func hasKubernetesObjects(f *manifest.File) bool { return f.Stats.Documents > 0 }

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
