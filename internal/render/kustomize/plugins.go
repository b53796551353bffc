package kustomize

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Entry is an item of a list in a kustomization.
type Entry struct {
	model.Position
	// Name is its path, its text or the name of its chart.
	Name string
}

func entryOf(l *layer, item model.Value) Entry {
	return Entry{Position: manifest.At(l.file, item), Name: cmp.Or(item.Find("name").Text(), item.Text())}
}

// Plugins lists the entries at which a kustomize without external plugins and without Helm stops. That is
// how Flux runs it. Each layer is one kustomization file of the build.
func (p *Plan) Plugins() []Entry {
	var found []Entry
	for _, l := range p.layers {
		for _, field := range []string{"generators", "transformers", "validators"} {
			for _, item := range l.field(field).Items() {
				if slices.ContainsFunc(p.configurations(l, item.Text()), configuresPlugin) {
					found = append(found, entryOf(l, item))
				}
			}
		}

		for _, item := range slices.Concat(l.field("helmCharts").Items(), l.field("helmChartInflationGenerator").Items()) {
			found = append(found, entryOf(l, item))
		}
	}
	return found
}

// MissingValidators lists the validators whose file does not exist. Build skips validators, so would
// not notice.
func (p *Plan) MissingValidators() []Entry {
	var found []Entry
	for _, l := range p.layers {
		for _, item := range l.field("validators").Items() {
			isPath := !strings.Contains(item.Text(), ":") // Inline YAML and URLs have a colon.
			if isPath && !p.tree.Exists(path.Join(path.Dir(l.file), item.Text())) {
				found = append(found, entryOf(l, item))
			}
		}
	}
	return found
}

// configurations parses an entry of generators, transformers or validators. It may be inline YAML, a file,
// or a folder whose kustomization lists the files as resources.
func (p *Plan) configurations(l *layer, entry string) []*manifest.File {
	name := path.Join(path.Dir(l.file), entry)
	switch {
	case strings.Contains(entry, "\n"):
		return []*manifest.File{p.store.Parse(l.file, []byte(entry), manifest.WithoutPositions)}
	case p.tree.IsFile(name):
		return []*manifest.File{p.store.File(p.tree, name)}
	case p.tree.IsDir(name):
		resources := Load(p.tree, p.store, name, model.Value{}).resources
		return lists.Map(resources, func(file string) *manifest.File { return p.store.File(p.tree, file) })
	}
	return nil
}

// configuresPlugin reports whether any document of a file configures an external plugin, or Helm.
func configuresPlugin(f *manifest.File) bool {
	// The parser may drop an object of an unknown kind, but counts it in Stats. So look for the opposite:
	// kustomize's own configuration, which it keeps in Other.
	builtIn := 0
	for _, v := range f.Other {
		if v.Get("apiVersion").Text() == konfig.BuiltinPluginApiVersion && !runsHelm(v) {
			builtIn++
		}
	}
	return f.Stats.Documents > builtIn
}
