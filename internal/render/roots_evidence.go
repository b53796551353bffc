package render

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// rootEvidence is what the Flux and Argo CD objects of a folder say about the root of their repository.
// They are read as they are written, since rendering them needs that root.
type rootEvidence struct {
	// paths are what the objects read from their sources.
	paths []string
	// copiesTop is true for a copy of the repository inside itself, such as an export of another commit. Its
	// objects are also in the same files at the top, and it has every path of theirs that the top has.
	copiesTop bool
}

type rootEvidenceKey struct {
	tree   *revision.Tree
	folder string
}

// writtenDefinition is a Flux or Argo CD object as its file has it.
type writtenDefinition struct {
	object *model.Object
	file   string
	paths  []string
}

// writtenObjects are the Flux and Argo CD objects of a folder.
type writtenObjects struct {
	definitions     []writtenDefinition
	gitRepositories []*model.Object
}

type writtenObjectsKey rootEvidenceKey

// writtenObjectsIn reads the manifests below a folder, except those below a further one of Input.Roots.
func (g *Graph) writtenObjectsIn(t *revision.Tree, folder string) writtenObjects {
	return OncePerGraph(g, writtenObjectsKey{t, folder}, func() writtenObjects {
		if !t.IsDir(folder) {
			return writtenObjects{}
		}
		var written writtenObjects
		for _, file := range discover.Find(t, g.store, discover.Options{Paths: []string{folder}, Skip: g.Ignored}).Parsed {
			if innermost(append(g.rootsAround(file), folder)) != folder {
				continue
			}
			for _, o := range g.store.File(t, file).Objects {
				switch {
				case o.Kind == "GitRepository":
					written.gitRepositories = append(written.gitRepositories, o)
				case manifest.DefinesUnit(o.GroupKind()):
					written.definitions = append(written.definitions, writtenDefinition{object: o, file: file, paths: writtenPaths(o.Find("spec"))})
				}
			}
		}
		return written
	})
}

func (g *Graph) rootEvidenceOf(t *revision.Tree, folder string) rootEvidence {
	return OncePerGraph(g, rootEvidenceKey{t, folder}, func() rootEvidence {
		var paths []string
		repeatsTop := false
		for _, definition := range g.writtenObjectsIn(t, folder).definitions {
			paths = append(paths, definition.paths...)
			repeatsTop = repeatsTop || len(definition.paths) > 0 && g.isAlsoAtTop(t, definition.object, folder, definition.file)
		}
		paths = lists.SortedUnique(paths)
		isOnlyAtTop := func(name string) bool { return g.startsOnlyAt(".", folder, name) }
		return rootEvidence{paths: paths, copiesTop: repeatsTop && !slices.ContainsFunc(paths, isOnlyAtTop)}
	})
}

// isAlsoAtTop reports whether an object of copy/flux/sync.yaml, for example, is also in flux/sync.yaml.
func (g *Graph) isAlsoAtTop(t *revision.Tree, o *model.Object, folder, file string) bool {
	atTop, isBelowTop := strings.CutPrefix(file, folder+"/")
	if !isBelowTop || !slices.Contains(g.Roots, ".") || !t.IsFile(atTop) {
		return false
	}
	return slices.ContainsFunc(g.store.File(t, atTop).Objects, func(other *model.Object) bool {
		return other.Reference() == o.Reference() && slices.Equal(writtenPaths(other.Find("spec")), writtenPaths(o.Find("spec")))
	})
}

// fieldsAbovePaths lead from the spec of a definition to the paths in its source. Helm values and patches
// have keys named path too, so not every field is searched.
var fieldsAbovePaths = []string{
	"chart", "directories", "elements", "fetch", "files", "generators", "git", "list", "matrix", "merge",
	"source", "sources", "spec", "sync", "template",
}

// writtenPaths lists the paths below the spec of a Kustomization, Application or other definition.
func writtenPaths(v model.Value) []string {
	paths := lists.FlatMap(v.Items(), writtenPaths)
	for key, field := range v.Fields() {
		isChartInGit := key == "chart" && v.Find("sourceRef", "kind").Text() == "GitRepository"
		switch {
		case key == "path", key == "subPath", key == "paths", isChartInGit:
			paths = append(paths, lists.FilterMap(append(field.Items(), field), fixedStart)...)
		case slices.Contains(fieldsAbovePaths, key):
			paths = append(paths, writtenPaths(field)...)
		}
	}
	return paths
}

// writtenSources names the sources below the spec of a definition, by URL or as in GitRepository/flux-system.
func writtenSources(v model.Value) []string {
	sources := lists.FlatMap(v.Items(), writtenSources)
	for key, field := range v.Fields() {
		switch {
		case key == "sourceRef":
			sources = append(sources, field.Find("kind").Text()+"/"+field.Find("name").Text())
		case key == "repoURL", key == "repo", key == "url":
			sources = append(sources, fetch.NormalizeURL(field.Text()))
		case slices.Contains(fieldsAbovePaths, key):
			sources = append(sources, writtenSources(field)...)
		}
	}
	return sources
}

// fixedStart returns a path up to its first computed element: "sites/" for sites/eu-{{name}}/pools.
func fixedStart(v model.Value) (start string, found bool) {
	start = v.Text()
	if computed := strings.IndexAny(start, "{$*?["); computed >= 0 {
		start = strings.TrimPrefix(start[:strings.LastIndexByte(start[:computed], '/')+1], "./")
	}
	return start, start != ""
}

// pathValue matches a YAML value with a slash, outside comments. Its group ends before any computed element.
var pathValue = regexp.MustCompile(`(?m)^[^#\n]*:[ \t]+["']?(?:\./)?([\w.-]+/[\w./-]*)`)

// hasValueFromTop finds the paths that Helm values and patches set, whose keys can have any name. With
// `-f clusters`, the value clusters/prod in a file of the folder shows that its paths start at the top.
func (g *Graph) hasValueFromTop(t *revision.Tree, folder string) bool {
	if !slices.Contains(g.Roots, ".") || folder == "." {
		return false
	}
	for _, file := range t.Files(folder) {
		if !discover.IsManifest(file) || g.Ignored(file) {
			continue
		}
		text, _ := t.ReadFile(file) // The unit that needs an unreadable file reports it.
		if !slices.ContainsFunc(g.Roots, func(root string) bool { return root != "." && bytes.Contains(text, []byte(root+"/")) }) {
			continue
		}
		for _, match := range pathValue.FindAllSubmatch(text, -1) {
			name := string(match[1])
			isInNamedFolder := len(g.rootsAround(name)) > 1
			if isInNamedFolder && g.startsOnlyAt(".", folder, name) {
				return true
			}
		}
	}
	return false
}
