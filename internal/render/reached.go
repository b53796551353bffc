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

// The files of a tool that is not run name further files. This file follows those names through
// helmfiles, their templates, scripts, Jsonnet and the local dependencies of charts.

// reach is the state of one search.
type reach struct {
	*Graph
	found map[string]bool
	// visited has each file with the folder of the helmfile that leads to it.
	visited map[[2]string]bool
	// releases are those whose names fill in computed paths. Without any, such a path is a glob.
	releases []helmfileRelease
}

// Reached lists some files with all that they lead to, through any number of others.
func Reached(g *Graph, files []string) []string { return reachedWith(g, files, nil) }

// ReachedByOwnReleases narrows what Reached gives for helmfiles: a path that is computed from the
// name of a release leads only to the files of their releases.
func ReachedByOwnReleases(g *Graph, helmfiles []string) []string {
	r := reach{Graph: g}
	// A release that no file is named after keeps the first search from finding unrelated helmfiles.
	var releases []helmfileRelease
	for _, name := range lists.Filter(reachedWith(g, helmfiles, []helmfileRelease{{"-", "-"}}), r.isPartOfHelmfile) {
		releases = append(releases, g.releasesIn(r.text(name))...)
	}
	return reachedWith(g, helmfiles, lists.Distinct(releases))
}

func reachedWith(g *Graph, files []string, releases []helmfileRelease) []string {
	r := reach{Graph: g, found: map[string]bool{}, visited: map[[2]string]bool{}, releases: releases}
	for _, name := range files {
		r.visit(name, path.Dir(name))
	}
	return slices.Sorted(maps.Keys(r.found))
}

// visit follows a file. Its paths may start at its own folder, or at the one that the tool runs in.
func (r reach) visit(name, runsIn string) {
	if r.visited[[2]string{name, runsIn}] {
		return
	}
	r.visited[[2]string{name, runsIn}] = true
	r.found[name] = true

	dir := path.Dir(name)
	folders := lists.Distinct([]string{dir, runsIn})
	var next []string
	switch extension := path.Ext(name); {
	case path.Base(name) == discover.ChartFile:
		next = r.localDependencies(name)
	case discover.IsMarker(name) && discover.IsHelmfile(r.Tree, r.store, name):
		runsIn = dir
		next = r.namedByHelmfile(name, []string{dir})
	case r.isPartOfHelmfile(name):
		next = r.namedByHelmfile(name, folders)
	case extension == ".gotmpl":
		for _, text := range forEachRelease(r.text(name), r.releases) {
			next = append(next, r.readByTemplate(text, folders)...)
		}
	case slices.Contains([]string{".sh", ".bash", ".jsonnet", ".libsonnet"}, extension):
		next = r.filesNamedIn(r.text(name), folders)
	case valuesfile.HasName(name):
		for _, reference := range fileReference.FindAllStringSubmatch(r.text(name), -1) {
			next = append(next, r.filesNamedIn(reference[1], folders)...)
		}
	}

	for _, file := range next {
		r.visit(file, runsIn)
	}

	// A base is read in the folder of its parent, and a nested helmfile in its own.
	if discover.IsHelmfile(r.Tree, r.store, name) {
		r.visit(name, dir)
	}
}

// fileReference matches a value that helmfile takes from another file.
var fileReference = regexp.MustCompile(`ref\+\w+://([^\s#?"']+)`)

func (r reach) text(name string) string {
	text, _ := r.Tree.ReadFile(name) // the tool could not read it either
	return string(text)
}

// helmfileSection matches what a base may hold without being a helmfile by itself.
var helmfileSection = regexp.MustCompile(`(?m)^(environments|templates|releases|helmfiles|bases|hooks):`)

func (r reach) isPartOfHelmfile(name string) bool {
	if discover.IsHelmfile(r.Tree, r.store, name) {
		return true
	}
	return slices.Contains([]string{".yaml", ".yml", ".gotmpl"}, path.Ext(name)) && helmfileSection.MatchString(r.text(name))
}

func (r reach) namedByHelmfile(name string, folders []string) []string {
	texts := forEachRelease(comment.ReplaceAllString(r.text(name), ""), r.releases)
	var files []string
	for _, text := range texts {
		files = append(files, r.readByTemplate(text, folders)...)
		for _, dir := range folders {
			files = append(files, r.NamedIn(text, dir)...)
		}
	}

	// The lock file pins the versions of charts.
	stem := strings.TrimSuffix(name, ".gotmpl")
	files = append(files, r.matching(strings.TrimSuffix(stem, path.Ext(stem))+".lock")...)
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
	// computedEntry matches a path that is an action as a whole, or that ends in one.
	computedEntry = regexp.MustCompile(`(?m)^\s*(-|(-\s+)?(path|chart|file):)\s+["']?(\.\.?/\S*)?\{\{[^\n]*\}\}["']?\s*$`)
)

// readByTemplate lists the files that the actions of a template name, as `readFile` and `exec` do.
func (r reach) readByTemplate(text string, folders []string) []string {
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

func (r reach) filesBelow(folders []string) []string {
	return lists.Filter(lists.Concat(folders, r.Tree.Files), Configures)
}

// filesNamedIn leaves out folders: a script that changes into one does not read all of it.
func (r reach) filesNamedIn(text string, folders []string) []string {
	var files []string
	for _, word := range pathWords(comment.ReplaceAllString(text, "")) {
		word = strings.TrimPrefix(strings.TrimSuffix(word, ";"), "*/") // a variable for the script's folder
		if path.Ext(word) == "" || strings.HasSuffix(word, "*") {
			continue
		}
		for _, dir := range folders {
			files = append(files, r.matching(path.Join(dir, word))...)
		}
	}
	return files
}

func (r reach) localDependencies(chartFile string) []string {
	var folders []string
	for _, dependency := range r.store.File(r.Tree, chartFile).Document().Find("dependencies").Items() {
		if local, ok := strings.CutPrefix(dependency.Find("repository").Text(), "file://"); ok {
			folders = append(folders, path.Join(path.Dir(chartFile), local))
		}
	}
	return r.filesBelow(folders)
}
