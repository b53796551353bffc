package render

import (
	"regexp"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Helmfile is not run, so the files that it reads must be found in its text. But a path is often
// computed from the name of a release. This file writes each name into the template, and folds the
// constants. For a release named east:
//
//	values/{{ .Release.Name }}.yaml                  becomes  values/east.yaml
//	{{ readFile (printf "%s.yaml" .Release.Name) }}  becomes  {{ readFile "east.yaml" }}
//
// What cannot be folded stays a template, which the caller treats as a wildcard.

// helmfileRelease is a release in a helmfile. A field is empty if its value is not known.
type helmfileRelease struct{ name, namespace string }

// unknownRelease stands for the releases that cannot be read from the text.
var unknownRelease = helmfileRelease{}

var (
	// controlLine matches a line with an action that writes nothing.
	controlLine = regexp.MustCompile(`(?m)^[ \t]*\{\{-?\s*(if|else|end|range|with|/\*|\$\w+\s*:?=)[^{}]*\}\}[ \t\r]*$`)
	// escapedTemplate matches a template that helmfile evaluates later, for each release.
	escapedTemplate = regexp.MustCompile("\\{\\{-?\\s*`([^`]*)`\\s*-?\\}\\}")
	// indentedOutput matches an action that indents its output, which can add a release anywhere.
	indentedOutput = regexp.MustCompile(`\{\{[^{}]*\bn?indent\b`)
	plainName      = regexp.MustCompile(`^[a-z0-9][a-z0-9.-]*$`)
)

// releasesIn lists the releases of a helmfile or one of its bases. To parse the template as YAML, it
// removes the control lines and replaces the other actions by a word.
func (g *Graph) releasesIn(text string) []helmfileRelease {
	const computed = "COMPUTED" // no name has capitals
	text = escapedTemplate.ReplaceAllString(text, computed)
	if indentedOutput.MatchString(text) {
		return []helmfileRelease{unknownRelease}
	}

	text = templateAction.ReplaceAllString(controlLine.ReplaceAllString(text, ""), computed)
	f := g.Parse("helmfile.yaml", []byte(text), manifest.WithoutPositions)
	if f.Err != nil {
		return []helmfileRelease{unknownRelease}
	}

	var releases []helmfileRelease
	for _, document := range f.Other { // the documents that are not Kubernetes objects
		if mayHideReleases(document) {
			releases = append(releases, unknownRelease)
		}
		for _, entry := range document.Find("releases").Items() {
			release := helmfileRelease{name: literalName(entry.Find("name"))}
			if !document.Find("namespace").Exists() { // a top-level namespace overrides those of the releases
				release.namespace = literalName(entry.Find("namespace"))
			}
			releases = append(releases, release)
		}
	}
	return releases
}

// mayHideReleases reports whether the template of a document may produce releases that its YAML does not list.
func mayHideReleases(document model.Value) bool {
	if document.Repeated() { // It has duplicate keys.
		return true // Both branches of an `if` may have set the same key.
	}

	releases := document.Find("releases")
	documentIsComputed := document.Exists() && !document.IsMap()
	listIsComputed := releases.Exists() && !releases.IsList()
	return documentIsComputed || listIsComputed
}

func literalName(v model.Value) string { return plainName.FindString(v.Text()) }

var releaseField = regexp.MustCompile(`([\s({])\$?\.Release\.(Name|Namespace)\b`)

// expandForReleases returns a copy of a template for each release, with its name filled in.
func expandForReleases(text string, releases []helmfileRelease) []string {
	if len(releases) == 0 || !releaseField.MatchString(text) {
		return []string{text}
	}

	text = escapedTemplate.ReplaceAllString(text, "$1")
	return lists.Map(releases, func(release helmfileRelease) string {
		folded := foldConstants(replaceMatches(releaseField, text, release.substituteField))
		// Folding may give {{ "values/east" | upper }}, where the caller would take the literal for the path.
		if countPipedPaths(folded) > countPipedPaths(text) {
			return text
		}
		return folded
	})
}

// pipedPath matches a path at the start of a pipeline, and not the argument of a function.
var pipedPath = regexp.MustCompile(`[{(=]-?\s*"[^"\s]*/[^"\s]*"\s*\|\s*(\w+)`)

// countPipedPaths counts the literal paths that a function may still change.
func countPipedPaths(text string) int {
	count := 0
	for _, match := range pipedPath.FindAllStringSubmatch(text, -1) {
		if !slices.Contains(pathPreservingFuncs, match[1]) {
			count++
		}
	}
	return count
}

// pathPreservingFuncs are the functions that use a path as it is.
var pathPreservingFuncs = []string{"readFile", "readDir", "readDirEntries", "isFile", "isDir", "quote", "squote"}

// substituteField replaces a match of releaseField by the quoted value, if that is known.
func (r helmfileRelease) substituteField(match []string) string {
	whole, delimiter, field := match[0], match[1], match[2]
	value := r.name
	if field == "Namespace" {
		value = r.namespace
	}
	if value == "" {
		return whole
	}
	return delimiter + strconv.Quote(value)
}
