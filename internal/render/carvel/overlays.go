package carvel

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A ytt overlay applies to every document that ytt gets with it. It is assumed to match machines,
// unless its matcher plainly names another kind, as in `by=overlay.subset({"kind": "Service"})`.

var (
	callExpression = regexp.MustCompile(`^([\w.]+)\((.*)\)$`)
	byArgument     = regexp.MustCompile(`^by\s*=\s*(.*)`)
	kindEntry      = regexp.MustCompile(`^["']kind["']\s*:\s*["'](\w+)["']$`)
	kindLambda     = regexp.MustCompile(`^lambda \w+,\s*\w+,\s*\w+\s*:\s*\w+\[["']kind["']\]\s*==\s*["'](\w+)["']$`)
	literalKind    = regexp.MustCompile(`^kind:\s*["']?(\w+)["']?$`)
	assignment     = regexp.MustCompile(`(?m)^\s*(\w+)\s*=\s*(.*)$`)
)

// maxNesting stops the resolution of a matcher that refers to itself.
const maxNesting = 8

// overlaysMachines reports whether a template has an overlay that may match a machine-related object.
func (p *Project) overlaysMachines(t *template) bool {
	for _, matcher := range t.documentMatchers() {
		if slices.ContainsFunc(t.matchedKinds(matcher, maxNesting), p.mayBeMachineKind) {
			return true
		}
	}
	return false
}

// OverlaidFields lists the paths, such as spec.version, in the files whose overlays may match a kind.
func (p *Project) OverlaidFields(kind string) []string {
	var paths []string
	for _, t := range p.machineTemplates() {
		matched := lists.FlatMap(t.documentMatchers(), func(matcher string) []string { return t.matchedKinds(matcher, maxNesting) })
		if !slices.Contains(matched, kind) && !slices.Contains(matched, unknownKind) {
			continue
		}
		parsed := p.g.Parse(t.file, []byte(t.text), manifest.WithoutPositions)
		for _, document := range parsed.Other {
			paths = append(paths, leafPaths(document.Get("spec"))...)
		}
		for _, o := range parsed.Objects {
			if o.Name == "" { // An overlay may repeat the apiVersion and kind of its targets.
				paths = append(paths, leafPaths(o.Get("spec"))...)
			}
		}
	}
	return paths
}

// leafPaths lists the scalars and lists at or below a value.
func leafPaths(v model.Value) []string {
	if v.Present() && !v.IsMap() {
		return []string{v.Path()}
	}
	var paths []string
	for _, field := range v.Fields() {
		paths = append(paths, leafPaths(field)...)
	}
	return paths
}

// documentMatchers lists the argument `by` of each overlay of whole documents, "" if it is not understood.
// The code of a line is what follows its "#@":
//
//	#@overlay/match by=overlay.subset({"kind": "Service"})
//	---
func (s *source) documentMatchers() []string {
	// An annotation applies to the next YAML node. That is a document only if the next line of YAML is "---".
	var matchers, pending []string
	for _, l := range s.lines {
		if arguments, found := strings.CutPrefix(l.code, "overlay/match "); found {
			pending = append(pending, matcherIn(arguments))
		}
		if l.startsDocument() {
			matchers = append(matchers, pending...)
		}
		if !l.isOnlyCode() {
			pending = nil
		}
	}
	return matchers
}

func matcherIn(arguments string) string {
	for _, argument := range splitList(arguments) {
		if match := byArgument.FindStringSubmatch(argument); match != nil {
			return match[1]
		}
	}
	return ""
}

// matchedKinds lists the kinds to which a Starlark expression limits a match. The list has unknownKind if
// any kind may match. It understands these forms:
//
//	lambda i, left, right: left["kind"] == "Service"
//	{"kind": "Service"}
//	overlay.subset(X), overlay.or_op(X, Y)   the kinds of all arguments
//	overlay.and_op(X, Y)                     those of the first argument that limits the kind
//	service                                  a variable: whatever is assigned to it
//	service()                                a function that returns YAML with a kind
func (t *template) matchedKinds(expression string, depthLeft int) []string {
	if depthLeft == 0 {
		return []string{unknownKind}
	}
	if match := kindLambda.FindStringSubmatch(expression); match != nil {
		return match[1:]
	}
	if strings.HasPrefix(expression, "{") && strings.HasSuffix(expression, "}") {
		return []string{kindOfDictionary(expression)}
	}

	match := callExpression.FindStringSubmatch(expression)
	if match == nil {
		return t.kindsOfAll(t.assignedTo(expression), depthLeft-1)
	}

	function, arguments := match[1], splitList(match[2])
	switch {
	case arguments == nil: // It is not a single call, as in `a(x) or b(y)`.
		return []string{unknownKind}
	case function == "overlay.subset", function == "overlay.or_op":
		return t.kindsOfAll(arguments, depthLeft-1)
	case function == "overlay.and_op":
		for _, argument := range arguments {
			if found := t.matchedKinds(argument, depthLeft-1); !slices.Contains(found, unknownKind) {
				return found
			}
		}
		return []string{unknownKind}
	default:
		return []string{t.kindOfFragment(function)}
	}
}

func (t *template) kindsOfAll(expressions []string, depthLeft int) []string {
	if len(expressions) == 0 {
		return []string{unknownKind}
	}

	var found []string
	for _, expression := range expressions {
		found = append(found, t.matchedKinds(expression, depthLeft)...)
		if slices.Contains(found, unknownKind) {
			break
		}
	}
	return lists.SortedUnique(found)
}

func kindOfDictionary(text string) string {
	for _, entry := range splitList(text[1 : len(text)-1]) {
		if match := kindEntry.FindStringSubmatch(entry); match != nil {
			return match[1]
		}
	}
	return unknownKind
}

// assignedTo lists the expressions that a variable is given, in the template and in the files that it loads.
func (t *template) assignedTo(variable string) []string {
	var expressions []string
	for _, part := range t.withLoaded {
		for _, match := range assignment.FindAllStringSubmatch(part.code, -1) {
			if match[1] == variable {
				expressions = append(expressions, match[2])
			}
		}
	}
	return expressions
}

// kindOfFragment returns the kind in the YAML that a function returns, unless code precedes it:
//
//	#@ def service():
//	kind: Service
//	#@ end
func (t *template) kindOfFragment(function string) string {
	for _, part := range t.withLoaded {
		start := slices.IndexFunc(part.lines, func(l line) bool { return strings.HasPrefix(l.code, "def "+function+"(") })
		if start < 0 {
			continue
		}

		for _, l := range part.lines[start+1:] {
			if l.isOnlyCode() {
				return unknownKind
			}
			if match := literalKind.FindStringSubmatch(l.text); match != nil {
				return match[1]
			}
		}
	}
	return unknownKind
}

// splitList cuts Starlark at its outermost commas. It is nil unless brackets and quotes are balanced.
// An empty text gives one empty item.
func splitList(text string) []string {
	var items []string
	var quote byte
	start := 0
	depth := 0
	inLambdaParameters := false
	for i := 0; i < len(text) && depth >= 0; i++ {
		switch char := text[i]; {
		case char == '\\':
			i++
		case quote != 0:
			if char == quote {
				quote = 0
			}
		case char == '"', char == '\'':
			quote = char
		case char == '(', char == '[', char == '{':
			depth++
		case char == ')', char == ']', char == '}':
			depth--
		case strings.HasPrefix(text[i:], "lambda "):
			inLambdaParameters = true
		case inLambdaParameters:
			inLambdaParameters = char != ':'
		case char == ',' && depth == 0:
			items = append(items, strings.TrimSpace(text[start:i]))
			start = i + 1
		}
	}

	if depth != 0 || quote != 0 {
		return nil
	}
	return append(items, strings.TrimSpace(text[start:]))
}
