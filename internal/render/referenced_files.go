package render

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Helmfile, scripts and Jsonnet are not run, but their files name further files. This file follows
// those names through helmfiles, their templates, scripts, Jsonnet and local chart dependencies.

type referenceSearch struct {
	*Graph
	found map[string]bool
	// visited holds pairs of a file and the working directory from which it was reached.
	visited map[[2]string]bool
	// releases supply the names for computed paths. Without any, such a path becomes a glob.
	releases []helmfileRelease
}

// ReferencedFiles returns the files and all that they name, directly or indirectly.
func (g *Graph) ReferencedFiles(files []string) []string { return g.followReferences(files, nil) }

// ReferencedByOwnReleases is ReferencedFiles for helmfiles, except that a path computed from a release
// name matches only the releases that these helmfiles declare.
func (g *Graph) ReferencedByOwnReleases(helmfiles []string) []string {
	r := referenceSearch{Graph: g}
	// A first search finds the helmfiles' parts. Its dummy release keeps computed paths from matching.
	var releases []helmfileRelease
	for _, name := range lists.Filter(g.followReferences(helmfiles, []helmfileRelease{{"-", "-"}}), r.isPartOfHelmfile) {
		releases = append(releases, g.releasesIn(r.readText(name))...)
	}
	return g.followReferences(helmfiles, lists.Distinct(releases))
}

func (g *Graph) followReferences(files []string, releases []helmfileRelease) []string {
	r := referenceSearch{Graph: g, found: map[string]bool{}, visited: map[[2]string]bool{}, releases: releases}
	for _, name := range files {
		r.visit(name, path.Dir(name))
	}
	return slices.Sorted(maps.Keys(r.found))
}

// visit adds a file and those that it names. Its paths may be relative to its own folder or to workDir.
func (r referenceSearch) visit(name, workDir string) {
	if r.visited[[2]string{name, workDir}] {
		return
	}
	r.visited[[2]string{name, workDir}] = true
	r.found[name] = true

	dir := path.Dir(name)
	folders := lists.Distinct([]string{dir, workDir})
	var next []string
	switch extension := path.Ext(name); {
	case path.Base(name) == discover.ChartFile:
		next = r.localDependencies(name)
	case discover.IsMarker(name) && discover.IsHelmfile(r.Tree, r.store, name):
		workDir = dir
		next = r.namedByHelmfile(name, []string{dir})
	case r.isPartOfHelmfile(name):
		next = r.namedByHelmfile(name, folders)
	case extension == ".gotmpl":
		for _, text := range expandForReleases(r.readText(name), r.releases) {
			next = append(next, r.readByTemplate(text, folders)...)
		}
	case slices.Contains([]string{".sh", ".bash", ".jsonnet", ".libsonnet"}, extension):
		next = r.filesNamedIn(r.readText(name), folders)
	case valuesfile.HasName(name):
		for _, reference := range fileReference.FindAllStringSubmatch(r.readText(name), -1) {
			next = append(next, r.filesNamedIn(reference[1], folders)...)
		}
	}

	for _, file := range next {
		r.visit(file, workDir)
	}

	// A base is read in the folder of its parent, and a nested helmfile in its own.
	if discover.IsHelmfile(r.Tree, r.store, name) {
		r.visit(name, dir)
	}
}

// fileReference matches a value that helmfile takes from another file.
var fileReference = regexp.MustCompile(`ref\+\w+://([^\s#?"']+)`)

func (r referenceSearch) readText(name string) string {
	text, _ := r.Tree.ReadFile(name) // the tool could not read it either
	return string(text)
}

// helmfileSection matches the top-level keys of a helmfile base (a file that a helmfile includes).
var helmfileSection = regexp.MustCompile(`(?m)^(environments|templates|releases|helmfiles|bases|hooks):`)

func (r referenceSearch) isPartOfHelmfile(name string) bool {
	if discover.IsHelmfile(r.Tree, r.store, name) {
		return true
	}
	return slices.Contains([]string{".yaml", ".yml", ".gotmpl"}, path.Ext(name)) && helmfileSection.MatchString(r.readText(name))
}

func (r referenceSearch) namedByHelmfile(name string, folders []string) []string {
	texts := expandForReleases(lineComment.ReplaceAllString(r.readText(name), ""), r.releases)
	var files []string
	for _, text := range texts {
		files = append(files, r.readByTemplate(text, folders)...)
		for _, dir := range folders {
			files = append(files, r.NamedIn(text, dir)...)
		}
	}

	// The lock file pins the versions of charts.
	stem := strings.TrimSuffix(name, ".gotmpl")
	files = append(files, r.filesMatching(strings.TrimSuffix(stem, path.Ext(stem))+".lock")...)
	if slices.ContainsFunc(texts, computesPath) {
		files = append(files, r.filesBelow(folders)...)
	}
	return files
}

var (
	templateAction = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	stringLiteral  = regexp.MustCompile(`"([^"\n]+)"|\x60([^\x60{]+)\x60`)
	formatVerb     = regexp.MustCompile(`%\w`)
	// computedRead matches a call that reads a file whose name is no literal.
	computedRead = regexp.MustCompile(`\b(readFile|readDir|readDirEntries)\s+[($.]|[^"\s]\s*\|\s*readFile\b`)
	// computedEntry matches a path that consists of a template action, or ends in one.
	computedEntry = regexp.MustCompile(`(?m)^\s*(-|(-\s+)?(path|chart|file):)\s+["']?(\.\.?/\S*)?\{\{[^\n]*\}\}["']?\s*$`)
)

// readByTemplate lists the files that the actions of a template name, as `readFile` and `exec` do.
func (r referenceSearch) readByTemplate(text string, folders []string) []string {
	var files []string
	for _, action := range templateAction.FindAllString(text, -1) {
		for _, literal := range stringLiteral.FindAllStringSubmatch(action, -1) {
			name := formatVerb.ReplaceAllString(literal[1]+literal[2], "*")
			if strings.Trim(name, "./*") == "" {
				continue // a separator
			}
			if strings.Contains(action, "readDir") {
				name += "/"
			}
			for _, dir := range folders {
				files = append(files, r.NamedIn(name, dir)...)
			}
		}
		if computedRead.MatchString(action) {
			files = append(files, r.filesBelow(folders)...)
		}
	}
	return files
}

// computesPath reports whether a helmfile has a path with a computed part, which may lead anywhere.
func computesPath(text string) bool {
	if computedEntry.MatchString(text) {
		return true
	}

	const computed = "\x00"
	for _, word := range pathWords(templateAction.ReplaceAllString(text, computed)) {
		isFile := discover.IsManifest(word) || discover.IsTemplate(word)
		if isFile && strings.Contains(word, computed) {
			return true
		}
	}
	return false
}

func (r referenceSearch) filesBelow(folders []string) []string {
	return lists.Filter(lists.FlatMap(folders, r.Tree.Files), MayAffectOutput)
}

// filesNamedIn lists the files that a script names. Folders are left out: `cd` does not read one.
func (r referenceSearch) filesNamedIn(text string, folders []string) []string {
	var files []string
	for _, word := range pathWords(lineComment.ReplaceAllString(text, "")) {
		word = strings.TrimPrefix(strings.TrimSuffix(word, ";"), "*/") // a variable for the script's folder
		if path.Ext(word) == "" || strings.HasSuffix(word, "*") {
			continue
		}
		for _, dir := range folders {
			files = append(files, r.filesMatching(path.Join(dir, word))...)
		}
	}
	return files
}

func (r referenceSearch) localDependencies(chartFile string) []string {
	var folders []string
	for _, dependency := range r.store.File(r.Tree, chartFile).Document().Find("dependencies").Items() {
		if local, ok := strings.CutPrefix(dependency.Find("repository").Text(), "file://"); ok {
			folders = append(folders, path.Join(path.Dir(chartFile), local))
		}
	}
	return r.filesBelow(folders)
}
