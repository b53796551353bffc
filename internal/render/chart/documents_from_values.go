package chart

import (
	"regexp"
	"strings"
)

// This file finds the templates that can write whole documents from values, as for `extraObjects`. With
// unknown values, such a chart can produce any object, including a pool.
//
//	{{ range .Values.more }}{{ toYaml . }}{{ end }}   can
//	{{ include "render" .Values.a | nindent 2 }}      cannot: the output is indented
//	a: {{ .Values.a }}                                cannot: it follows a key

var (
	anyAction  = regexp.MustCompile(`(?s)\{\{-?\s*/\*.*?\*/\s*-?\}\}|\{\{.*?\}\}`)
	defineName = regexp.MustCompile(`\{\{-?\s*define\s+"([^"]*)"`)
	// silentAction matches the actions that print nothing.
	silentAction = regexp.MustCompile(`^\{\{-?\s*(?:/\*|(?:if|else|end|range|with|define|block|break|continue|fail)\b|\$\w*\s*:?=)`)
	// fixedCall matches the call of a named template whose output is at most trimmed.
	fixedCall = regexp.MustCompile(`^\{\{-?\s*(?:include|template)\s+"([^"]*)"[^|]*(?:\|\s*trim\s*)?-?\}\}$`)
	// indentedOrOneLine matches the actions whose output is indented or one line.
	indentedOrOneLine = regexp.MustCompile(`indent\s+[^0\s]|\|\s*(?:quote|b64enc|sha256sum)\s*-?\}\}$`)
)

// namedTemplates holds the text of each `define` by name. Several charts may define a name.
type namedTemplates map[string][]string

// add collects the `define` blocks of a file. Each is assumed to end where the next starts.
func (d namedTemplates) add(text string) {
	starts := defineName.FindAllStringSubmatchIndex(text, -1)
	for i, at := range starts {
		end := len(text)
		if i+1 < len(starts) {
			end = starts[i+1][0]
		}
		name := text[at[2]:at[3]]
		d[name] = append(d[name], text[at[0]:end])
	}
}

// emitsDocuments reports whether a template prints a value at the start of a line without
// indenting it, itself or through the templates that it calls there.
func (d namedTemplates) emitsDocuments(text string, visited map[string]bool) bool {
	atLineStart, previousEnd := true, 0
	for _, span := range anyAction.FindAllStringIndex(text, -1) {
		literal, action := text[previousEnd:span[0]], text[span[0]:span[1]]
		previousEnd = span[1]
		atLineStart = isAtLineStartAfter(literal, atLineStart)
		if !atLineStart || silentAction.MatchString(action) || indentedOrOneLine.MatchString(action) {
			continue
		}
		call := fixedCall.FindStringSubmatch(action)
		if call == nil || d.calleeEmitsDocuments(call[1], visited) {
			return true
		}
	}
	return false
}

// isAtLineStartAfter reports whether the current line has only spaces and actions, once literal is added.
func isAtLineStartAfter(literal string, wasAtLineStart bool) bool {
	if i := strings.LastIndex(literal, "\n"); i >= 0 {
		return strings.TrimSpace(literal[i+1:]) == ""
	}
	return wasAtLineStart && strings.TrimSpace(literal) == ""
}

// calleeEmitsDocuments is emitsDocuments for a named template. An undefined one may print anything.
func (d namedTemplates) calleeEmitsDocuments(name string, visited map[string]bool) bool {
	if visited[name] {
		return false
	}
	visited[name] = true
	for _, text := range d[name] {
		if d.emitsDocuments(text, visited) {
			return true
		}
	}
	return len(d[name]) == 0
}
