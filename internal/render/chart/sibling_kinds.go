package chart

import (
	"regexp"
	"slices"
	"strings"
)

// siblingKinds lists the values of `kind`, in all template branches, in the map whose apiVersion is at
// offset. A template is not YAML, so the map is found by its indentation. Here the result is B:
//
//	kind: A
//	ref:
//	  apiVersion: {{ .Values.api }}
//	  kind: B
func siblingKinds(document string, offset int) []string {
	lineStart := strings.LastIndex(document[:offset], "\n") + 1
	beforeKey := document[lineStart:offset]
	if strings.Trim(beforeKey, " -") != "" {
		return nil // it is in flow style, or in an action
	}

	var above []string
	if !strings.Contains(beforeKey, "-") { // The line starts no list item.
		above = strings.Split(document[:lineStart], "\n")
		slices.Reverse(above)
	}
	below := strings.Split(document[lineStart:], "\n")[1:]
	indent := strings.Repeat(" ", len(beforeKey))
	return append(kindsUntilMapEnds(above, indent), kindsUntilMapEnds(below, indent)...)
}

// computedKind stands for a kind that a template action prints.
const computedKind = ""

var (
	anyKind     = regexp.MustCompile(`^(?:\s*\{\{[^}]*\}\})*["']?kind["']?\s*:`)
	literalKind = regexp.MustCompile(`^["']?kind["']?\s*:\s*["']?(\w+)["']?\s*(?:#.*)?$`)
)

// kindsUntilMapEnds stops at the first line that is indented less, unless it is empty or an action.
func kindsUntilMapEnds(lines []string, indent string) (found []string) {
	for _, line := range lines {
		field, isIndented := strings.CutPrefix(line, indent)
		content := strings.TrimSpace(line)
		if !isIndented && content != "" && !strings.HasPrefix(content, "{{") {
			break
		}
		if !anyKind.MatchString(field) {
			continue
		}

		kind := computedKind
		if m := literalKind.FindStringSubmatch(field); m != nil {
			kind = m[1]
		}
		found = append(found, kind)
	}
	return found
}
