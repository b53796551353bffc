package render

import (
	"fmt"
	"path"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Release is an entry of the setting `releases`: a Helm release that the user declares because no Flux
// or Argo CD object installs it.
type Release struct {
	// Position is that of the entry in the settings.
	model.Position
	Name, Namespace string
	// Chart is a path if Repository is empty.
	Chart, Repository, Version string
	Values                     []string
	// HiddenKeys lists the keys that a values file holds, in case it cannot be read.
	HiddenKeys map[string][]string
	State      ReleaseState
}

// ReleaseState says which of the two compared revisions declare an entry.
type ReleaseState int

// The states.
const (
	// Declared is an entry in this revision's own settings.
	Declared ReleaseState = iota
	// Adopted is an entry that the change adds. It is also applied to the base revision, which already
	// has the values files, so that declaring an existing release does not look like creating it.
	Adopted
	// Removed is an entry that the change removes.
	Removed
)

// Is reports whether two entries are for the same release.
func (r Release) Is(other Release) bool {
	return r.Name == other.Name && r.Namespace == other.Namespace
}

// Files lists the values files, and the chart if that is a path.
func (r Release) Files() []string {
	if r.Repository != "" {
		return r.Values
	}
	return append([]string{r.Chart}, r.Values...)
}

// WithPaths returns the entry with other names for its files.
func (r Release) WithPaths(rename func(string) string) Release {
	r.File, r.Values = rename(r.File), lists.Map(r.Values, rename)
	if r.Repository == "" {
		r.Chart = rename(r.Chart)
	}

	renamed := map[string][]string{}
	for name, keys := range r.HiddenKeys {
		renamed[rename(name)] = keys
	}
	r.HiddenKeys = renamed
	return r
}

// Release returns the entry of the setting `releases` that this recipe renders. ok is false for other units.
func (r *Recipe) Release() (entry Release, ok bool) {
	for _, entry := range r.Graph.Releases {
		if entry.Name == r.node.id.Name && entry.Namespace == r.node.id.Namespace {
			// A HelmRelease can have the same name, even one that the entry's own chart renders.
			descendsFromSettings := r.node.discoveredRoot.candidate.Kind == discover.Settings
			return entry, descendsFromSettings && r.node.isTopUnit()
		}
	}
	return Release{}, false
}

// newSettingsNode makes a unit for the settings file. Its output is one object for each release, and each of
// those becomes a unit in turn, like the HelmReleases that a Kustomization renders.
func (g *Graph) newSettingsNode() *node {
	r := g.NewRecipe(discover.Candidate{Kind: discover.Settings, File: g.Releases[0].File})
	r.Immediate = true // It is so cheap that it is always rendered.
	r.Content = manifest.Definitions
	r.RecordInCacheKey(fmt.Sprint(g.Releases))
	for _, entry := range g.Releases {
		definition := entry.definition()
		r.RecordInput(manifest.Canonical(definition.Value)) // The unit counts as changed if this text does.
		r.AddStep(func(out *Output) { out.Add([]*model.Object{definition}) })
	}
	r.Seal()
	return r.node
}

// definition makes up the object that stands for the entry.
func (r Release) definition() *model.Object {
	root := &yaml.Node{Kind: yaml.MappingNode, Line: r.Line, Column: r.Column}
	spec := &yaml.Node{Kind: yaml.MappingNode, Line: r.Line, Column: r.Column}
	manifest.SetAt(spec, []string{"chart"}, manifest.StringNode(path.Base(r.Chart)))
	manifest.SetAt(root, []string{"apiVersion"}, manifest.StringNode(manifest.Release.Group+"/v1"))
	manifest.SetAt(root, []string{"kind"}, manifest.StringNode(manifest.Release.Kind))
	manifest.SetAt(root, []string{"metadata", "name"}, manifest.StringNode(r.Name))
	manifest.SetAt(root, []string{"metadata", "namespace"}, manifest.StringNode(r.Namespace))
	manifest.SetAt(root, []string{"spec"}, spec)
	return model.NewObject(root, model.Origin{File: r.File})
}

// IsDeclared reports whether the unit is an entry of the setting releases, or defined by one.
func (u *Unit) IsDeclared() bool {
	return u.node != nil && u.node.discoveredRoot.candidate.Kind == discover.Settings
}

// IsSettings reports whether a file holds settings of this program. Their key "releases" could otherwise
// make the file pass for a helmfile.
func (g *Graph) IsSettings(name string) bool {
	if len(g.Releases) > 0 && g.Releases[0].File == name {
		return true
	}
	return strings.TrimPrefix(path.Base(name), ".") == "rollout-pin"+path.Ext(name)
}
