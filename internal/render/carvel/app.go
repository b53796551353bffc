package carvel

import (
	"cmp"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Content classifies what an App of kapp-controller fetches. Of several sources, the highest value counts.
type Content int

// The kinds of content.
const (
	// AddOns can all be read, and contain nothing machine-related.
	AddOns Content = iota
	// Unavailable content comes from an image, a chart, a URL or another repository.
	Unavailable
	// Pools are machine-related objects, or Apps that fetch some.
	Pools
)

// Fetches says whether an App may deploy machine pools. It searches the inline files, and the files of
// this repository that the App names, here those in deploy/config:
//
//	spec:
//	  fetch: [{git: {url: URL-OF-THIS-REPOSITORY, subPath: deploy}}]
//	  template: [{ytt: {paths: [config]}}]
func Fetches(g *render.Graph, app *model.Object) Content {
	return fetchedContent(g, app, map[string]bool{})
}

func fetchedContent(g *render.Graph, app *model.Object, visited map[string]bool) Content {
	content := AddOns
	for _, source := range app.Find("spec", "fetch").Items() {
		if inline := source.Find("inline"); inline.Exists() {
			content = max(content, contentOfInline(g, inline))
			continue
		}

		paths := fetchedPaths(g, app, source)
		if len(paths) == 0 {
			content = max(content, Unavailable)
		}
		for _, name := range lists.FlatMap(paths, g.Tree.Files) {
			if !visited[name] && render.MayAffectOutput(name) {
				visited[name] = true
				content = max(content, contentOfFile(g, name, visited))
			}
		}
	}

	for _, step := range app.Find("spec", "template").Items() {
		if inline := step.Find("ytt", "inline"); contentOfInline(g, inline) == Pools {
			return Pools
		}
	}
	return content
}

func contentOfInline(g *render.Graph, inline model.Value) Content {
	for _, text := range inline.Find("paths").Fields() {
		if len(kinds.ManifestsInText(text.Text())) > 0 || len(g.Kinds.OtherManifestsIn(text.Text())) > 0 {
			return Pools
		}
	}
	if inline.Find("pathsFrom").Exists() {
		return Unavailable
	}
	return AddOns
}

func contentOfFile(g *render.Graph, name string, visited map[string]bool) Content {
	f := g.Manifests(name)
	if f == nil || f.Err != nil { // a template of Helm, Starlark or CUE
		text, _ := g.Tree.ReadFile(name) // kapp-controller could not read it either
		hasMachines := kinds.MentionsMachineAPI(string(text)) || len(g.Kinds.OtherManifestsIn(string(text))) > 0
		if hasMachines && path.Ext(name) != ".sh" {
			return Pools
		}
		return AddOns
	}

	content := AddOns
	for _, o := range f.Objects {
		switch {
		case g.Kinds.Matters(o.GroupKind()), kinds.EmbedsMachineManifest(o), g.Kinds.EmbedsOther(o):
			return Pools
		case o.GroupKind() == manifest.KappApp:
			content = max(content, fetchedContent(g, o, visited))
		case manifest.IsUnit(o): // a HelmRelease or the like, which is not followed
			content = max(content, Unavailable)
		}
	}
	return content
}

// fetchedPaths lists the files and folders of the revision that an App takes from one of its sources.
// It is empty for a source that is not this repository.
func fetchedPaths(g *render.Graph, app *model.Object, source model.Value) []string {
	git := source.Find("git")
	if !git.Exists() {
		return nil
	}

	var found []string
	for _, name := range templatedPaths(app, source) {
		found = append(found, g.FoldersOf(app, git.Find("url").Text(), path.Join(git.Find("subPath").Text(), name))...)
	}
	return found
}

// templatedPaths are the parts of a source that the templating steps take.
func templatedPaths(app *model.Object, source model.Value) []string {
	whole := []string{"."}
	steps := app.Find("spec", "template").Items()
	isAtRoot := len(app.Find("spec", "fetch").Items()) == 1 && !source.Find("path").Exists()
	if !isAtRoot { // it lands in a subfolder, so the paths of the steps are not relative to it
		return whole
	}

	var paths []string
	for _, step := range steps {
		paths = append(paths, manifest.StringItems(step.Find("ytt", "paths"))...)
		if chart := step.Find("helmTemplate"); chart.Exists() {
			paths = append(paths, cmp.Or(chart.Find("path").Text(), "."))
		}
	}
	paths = slices.DeleteFunc(paths, func(name string) bool { return name == "-" }) // the output of the previous step
	if len(paths) == 0 {
		return whole
	}
	return paths
}
