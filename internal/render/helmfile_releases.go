package render

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A helmfile often computes a path from the name of a release. This file writes the names of its
// releases into such a template and folds the constants, so that the paths can be read from the text.

// helmfileRelease is a release in a helmfile. A field is empty if its value is not known.
type helmfileRelease struct{ name, namespace string }

var (
	// controlLine matches a line with an action that writes nothing.
	controlLine = regexp.MustCompile(`(?m)^[ \t]*\{\{-?\s*(if|else|end|range|with|/\*|\$\w+\s*:?=)[^{}]*\}\}[ \t\r]*$`)
	// escapedTemplate matches a template that helmfile evaluates later, for each release.
	escapedTemplate = regexp.MustCompile("\\{\\{-?\\s*`([^`]*)`\\s*-?\\}\\}")
	// indentedOutput matches an action that indents its output, which can add a release anywhere.
	indentedOutput = regexp.MustCompile(`\{\{[^{}]*\bn?indent\b`)
	plainName      = regexp.MustCompile(`^[a-z0-9][a-z0-9.-]*$`)
)

// releasesIn lists the releases of a helmfile or one of its bases. An entry without a name stands for
// releases that cannot be read.
func (g *Graph) releasesIn(text string) []helmfileRelease {
	const computed = "COMPUTED" // no name has capitals
	text = escapedTemplate.ReplaceAllString(text, computed)
	if indentedOutput.MatchString(text) {
		return []helmfileRelease{{}}
	}

	text = templateAction.ReplaceAllString(controlLine.ReplaceAllString(text, ""), computed)
	f := g.Parse("helmfile.yaml", []byte(text), 0)
	if f.Err != nil {
		return []helmfileRelease{{}}
	}

	var releases []helmfileRelease
	for _, document := range f.Other {
		listed := document.Find("releases")
		isReadable := document.IsMap() && (listed.IsList() || !listed.Exists())
		if document.Exists() && !isReadable || document.Repeated() {
			releases = append(releases, helmfileRelease{})
		}
		for _, entry := range listed.Items() {
			release := helmfileRelease{name: literalName(entry.Find("name"))}
			if !document.Find("namespace").Exists() { // a top-level namespace overrides those of the releases
				release.namespace = literalName(entry.Find("namespace"))
			}
			releases = append(releases, release)
		}
	}
	return releases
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
		if countPipedPaths(folded) > countPipedPaths(text) {
			return text // the folded text is only a part of the path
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
	value := r.name
	if match[2] == "Namespace" {
		value = r.namespace
	}
	if value == "" {
		return match[0]
	}
	return match[1] + strconv.Quote(value)
}

var (
	operand = regexp.MustCompile(`"[^"\\\n]*"|[$.][\w.]*`)
	// printCall matches a call with simple operands, unless a function then changes its result.
	printCall          = regexp.MustCompile(`\b(printf?)((?:\s+(?:` + operand.String() + `))+)(\s*(?:\)|-?\}\}|\|\s*readFile\b))`)
	literalInBrackets  = regexp.MustCompile(`\(\s*("[^"\\\n]*")\s*\)`)
	literalAction      = regexp.MustCompile(`\{\{-?\s*"([^"\\\n]*)"\s*-?\}\}`)
	literalDeclaration = regexp.MustCompile(`\{\{-?\s*(\$\w+)\s*:=\s*("[^"\\\n]*")\s*-?\}\}`)
)

// maxFolds bounds the growth of a text whose variables repeat each other.
const maxFolds = 4

// foldConstants replaces the parts of a template that only join literals by their results.
func foldConstants(text string) string {
	for range maxFolds {
		text = inlineVariables(text)
		text = replaceMatches(printCall, text, foldPrint)
		text = literalInBrackets.ReplaceAllString(text, "$1")
	}
	return literalAction.ReplaceAllString(text, "$1")
}

// inlineVariables replaces the variables that are set once, to a literal.
func inlineVariables(text string) string {
	for _, declaration := range literalDeclaration.FindAllStringSubmatch(text, -1) {
		variable := regexp.QuoteMeta(declaration[1])
		assignments := regexp.MustCompile(variable+`\s*(:?=|,)`).FindAllString(text, 2)
		if len(assignments) == 1 {
			text = strings.Replace(text, declaration[0], "", 1)
			text = regexp.MustCompile(variable+`\b`).ReplaceAllLiteralString(text, declaration[2])
		}
	}
	return text
}

// foldPrint writes the literal operands of a match of printCall into its format.
// For example, `printf "%s/%s" "a" .x` becomes `printf "a/%s" .x`.
func foldPrint(match []string) string {
	operands := operand.FindAllString(match[2], -1)
	format := `"` + strings.Repeat("%s", len(operands)) + `"`
	if match[1] == "printf" {
		format = operands[0]
		operands = operands[1:]
	}
	verbs := strings.Count(format, "%s") + strings.Count(format, "%v")
	hasOnlyTextVerbs := strings.HasPrefix(format, `"`) && strings.Count(format, "%") == verbs
	if !hasOnlyTextVerbs || verbs != len(operands) {
		return match[0]
	}

	var remaining []string
	format = formatVerb.ReplaceAllStringFunc(format, func(verb string) string {
		next := operands[0]
		operands = operands[1:]
		if strings.HasPrefix(next, `"`) {
			return strings.Trim(next, `"`)
		}
		remaining = append(remaining, next)
		return verb
	})
	if len(remaining) == 0 {
		return format + match[3]
	}
	return "printf " + format + " " + strings.Join(remaining, " ") + match[3]
}

func replaceMatches(pattern *regexp.Regexp, text string, with func(match []string) string) string {
	return pattern.ReplaceAllStringFunc(text, func(found string) string { return with(pattern.FindStringSubmatch(found)) })
}
