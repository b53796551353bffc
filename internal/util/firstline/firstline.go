// Package firstline finds header lines such as "#cloud-config" or "#!/bin/sh". YAML reads them as
// comments, but they tell cloud-init or the kernel how to treat the text.
package firstline

import (
	"bytes"
	"regexp"
	"strings"
)

// Only the directive is kept, because the rest of its line may hold a secret.
var (
	templateHeader = regexp.MustCompile(`(?i)^##\s*template:\s*\w+`)
	directive      = regexp.MustCompile(`(?i)^(#cloud-config(-archive|-jsonp)?|#cloud-boothook|#part-handler|#include(-once)?\b|#! ?/[\w/.-]+)`)
)

// Of returns the header lines of the text, or "" if there are none.
//
// The result also shows anything before them that makes cloud-init ignore them: a byte order mark, a
// document marker, or white space before "## template:", which must be the very first line.
func Of(text []byte) string {
	if bytes.IndexByte(text, '#') < 0 {
		return ""
	}

	text, hasByteOrderMark := bytes.CutPrefix(text, []byte("\xEF\xBB\xBF"))
	precedingText := ""
	var headers []string
	for line := range bytes.Lines(text) {
		line = bytes.TrimSpace(line)
		if len(line) == 0 {
			continue
		}
		if len(headers) == 0 && string(line) == "---" {
			precedingText = "---\n"
			continue
		}
		if match := templateHeader.Find(line); match != nil && len(headers) == 0 {
			if precedingText == "" && !templateHeader.Match(text) {
				precedingText = "\n"
			}
			headers = append(headers, string(match))
			continue
		}
		if match := directive.Find(line); match != nil {
			headers = append(headers, string(match))
		}
		break
	}

	if len(headers) == 0 {
		return ""
	}

	if hasByteOrderMark {
		precedingText = "<byte order mark>" + precedingText
	}
	return precedingText + strings.Join(headers, "\n")
}
