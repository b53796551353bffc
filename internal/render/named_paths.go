package render

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// NamedIn lists the files that a tool's configuration, such as fleet.yaml, may refer to. The tool's format
// is not known, so each word of the text is tried as a path from dir:
//
//	values/east.yaml         that file, if it exists
//	values/{{ .Name }}.yaml  the files that match values/*.yaml
//	chart: pool              the files in that folder, and those that a kustomization in it includes
func (g *Graph) NamedIn(text, dir string) []string {
	var files []string
	words := pathWords(lineComment.ReplaceAllString(text, ""))
	for i, word := range words {
		name := path.Join(dir, word)
		namesFolder := strings.Contains(word, "/") || i > 0 && slices.Contains(folderKeys, words[i-1])
		switch {
		case strings.Trim(word, "*/") == "": // it would match everything
		case namesFolder && g.Tree.IsDir(name):
			files = append(files, lists.Filter(g.Tree.Files(name), MayAffectOutput)...)
			if kustomize.File(g.Tree, name) != "" {
				files = append(files, kustomize.Load(g.Tree, g.store, name, model.Value{}).Inputs...)
			}
		default:
			files = append(files, g.filesMatching(name)...)
		}
	}
	return lists.SortedUnique(files)
}

var (
	lineComment = regexp.MustCompile(`(?m)(^|\s)#.*`)
	// folderKeys have a folder as their value. Any other word names a folder only with a slash.
	folderKeys = []string{"path", "dir", "chart"}
)

// computedPart matches a template action or a variable.
var computedPart = regexp.MustCompile(`\{\{.*?\}\}|\$\{[^}]*\}|\$[\w-]+`)

// pathWords splits a text into what may be paths. A computed part becomes a wildcard.
func pathWords(text string) []string {
	if strings.ContainsAny(text, "${") {
		text = computedPart.ReplaceAllString(text, "*")
	}
	return strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune(" \t\r\n\"'`,:=[]{}()", c) })
}

type globKey string

// filesMatching lists the files that a path or a glob names.
func (g *Graph) filesMatching(pattern string) []string {
	if !strings.Contains(pattern, "*") {
		return lists.Filter([]string{pattern}, g.Tree.IsFile)
	}
	return OncePerGraph(g, globKey(pattern), func() []string {
		names, _ := doublestar.Glob(g.Tree, pattern, doublestar.WithFilesOnly(), doublestar.WithNoFollow()) // a bad pattern matches nothing
		return slices.Clip(lists.Filter(names, MayAffectOutput))
	})
}

// FoldersOf lists the local folders that a path or glob of def names in the git repository at url. There are
// none for another repository. An empty url, as when a template computes it, may be this one.
func (g *Graph) FoldersOf(def *model.Object, url, pattern string) []string {
	root, found := g.rootOf(pathUse{path: pattern, definition: def, rootFile: def.Origin.File})
	url = fetch.NormalizeURL(url)
	if !found || url != "" && g.isForeign(url) {
		return nil
	}
	name := path.Join(root, path.Join("/", pattern))
	if name == path.Clean(root) && !g.isDeclaredOwn(url) {
		return nil // every repository has a root
	}
	if !strings.Contains(name, "*") {
		return []string{name}
	}
	names, _ := doublestar.Glob(g.Tree, name, doublestar.WithNoFollow()) // a bad pattern matches nothing
	return lists.Filter(names, g.Tree.IsDir)
}
