// Package firstline finds the lines at the top of a text that are comments to YAML, and
// that tell cloud-init or the kernel what the text is.
package firstline

import (
	"bytes"
	"regexp"
	"strings"
)

// Only the directive is kept, because the rest of its line may hold a secret.
var (
	template  = regexp.MustCompile(`(?i)^##\s*template:\s*\w+`)
	directive = regexp.MustCompile(`(?i)^(#cloud-config(-archive|-jsonp)?|#cloud-boothook|#part-handler|#include(-once)?\b|#! ?/[\w/.-]+)`)
)

// Of returns such lines, or "" if there are none. A byte order mark or a document marker before
// them is part of the result, because cloud-init does not look past it. So is white space before
// the line of a template, which is rendered only if that line is the very first.
func Of(text []byte) string {
	if bytes.IndexByte(text, '#') < 0 {
		return ""
	}
	text, hasByteOrderMark := bytes.CutPrefix(text, []byte("\xEF\xBB\xBF"))
	marker := ""
	var found []string
	for line := range bytes.Lines(text) {
		line = bytes.TrimSpace(line)
		if len(line) == 0 {
			continue
		}
		if len(found) == 0 && string(line) == "---" {
			marker = "---\n"
			continue
		}
		if match := template.Find(line); match != nil && len(found) == 0 {
			if marker == "" && !template.Match(text) {
				marker = "\n"
			}
			found = append(found, string(match))
			continue
		}
		if match := directive.Find(line); match != nil {
			found = append(found, string(match))
		}
		break
	}
	if len(found) == 0 {
		return ""
	}
	if hasByteOrderMark {
		marker = "<byte order mark>" + marker
	}
	return marker + strings.Join(found, "\n")
}
