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

// Of returns such lines, or "" if there are none. A document marker before them is part
// of the result, because cloud-init does not look past it.
func Of(text []byte) string {
	if bytes.IndexByte(text, '#') < 0 {
		return ""
	}
	marker := ""
	var found []string
	for line := range bytes.Lines(bytes.TrimPrefix(text, []byte("\xEF\xBB\xBF"))) {
		line = bytes.TrimSpace(line)
		if len(line) == 0 {
			continue
		}
		if len(found) == 0 && string(line) == "---" {
			marker = "---\n"
			continue
		}
		if match := template.Find(line); match != nil && len(found) == 0 {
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
	return marker + strings.Join(found, "\n")
}
