package chart

import (
	"regexp"
	"strings"
)

// This file finds the templates that can write whole documents that come from values.

var (
	anyAction  = regexp.MustCompile(`(?s)\{\{-?\s*/\*.*?\*/\s*-?\}\}|\{\{.*?\}\}`)
	defineName = regexp.MustCompile(`\{\{-?\s*define\s+"([^"]*)"`)
	// silentAction matches the actions that print nothing.
	silentAction = regexp.MustCompile(`^\{\{-?\s*(?:/\*|(?:if|else|end|range|with|define|block|break|continue|fail)\b|\$\w*\s*:?=)`)
	// fixedCall matches the call of a named template whose output is at most trimmed.
	fixedCall = regexp.MustCompile(`^\{\{-?\s*(?:include|template)\s+"([^"]*)"[^|]*(?:\|\s*trim\s*)?-?\}\}$`)
	// keptInLine matches the actions whose output is indented or one line.
	keptInLine = regexp.MustCompile(`indent\s+[^0\s]|\|\s*(?:quote|b64enc|sha256sum)\s*-?\}\}$`)
)

// definitions are the texts of named templates. Several charts may define a name.
type definitions map[string][]string

// add takes the definitions of a file. Each is taken to reach up to the next.
func (d definitions) add(text string) {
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

// passesDocuments reports whether a template prints a value at the start of a line without
// indenting it, itself or through the templates that it calls there.
func (d definitions) passesDocuments(text string, visited map[string]bool) bool {
	atStart, end := true, 0
	for _, at := range anyAction.FindAllStringIndex(text, -1) {
		between, action := text[end:at[0]], text[at[0]:at[1]]
		end = at[1]
		lastLine := between[strings.LastIndex(between, "\n")+1:]
		if strings.Contains(between, "\n") || strings.TrimSpace(between) != "" {
			atStart = strings.TrimSpace(lastLine) == ""
		}
		if !atStart || silentAction.MatchString(action) || keptInLine.MatchString(action) {
			continue
		}
		call := fixedCall.FindStringSubmatch(action)
		if call == nil || d.calleePasses(call[1], visited) {
			return true
		}
	}
	return false
}

func (d definitions) calleePasses(name string, visited map[string]bool) bool {
	if visited[name] {
		return false
	}
	visited[name] = true
	for _, text := range d[name] {
		if d.passesDocuments(text, visited) {
			return true
		}
	}
	return len(d[name]) == 0
}
