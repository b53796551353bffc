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
//
//	"## template: jinja\na: b\n"    "## template: jinja"
//	"---\n#cloud-config\n"          "---\n#cloud-config"
//	"# a comment\n#cloud-config\n"  ""
func Of(text []byte) string {
	if bytes.IndexByte(text, '#') < 0 {
		return ""
	}

	text, hasByteOrderMark := bytes.CutPrefix(text, []byte("\xEF\xBB\xBF"))
	precedingText := ""
	line, rest := nextNonBlankLine(text)
	for string(line) == "---" {
		precedingText = "---\n"
		line, rest = nextNonBlankLine(rest)
	}

	var headers []string
	if match := templateHeader.Find(line); match != nil {
		if precedingText == "" && !templateHeader.Match(text) {
			precedingText = "\n" // stands for any leading white space
		}
		headers = append(headers, string(match))
		line, _ = nextNonBlankLine(rest)
	}
	if match := directive.Find(line); match != nil {
		headers = append(headers, string(match))
	}
	if len(headers) == 0 {
		return ""
	}

	if hasByteOrderMark {
		precedingText = "<byte order mark>" + precedingText
	}
	return precedingText + strings.Join(headers, "\n")
}

// nextNonBlankLine returns the trimmed line, which is empty at the end of the text.
func nextNonBlankLine(text []byte) (line, rest []byte) {
	rest = text
	for len(line) == 0 && len(rest) > 0 {
		line, rest, _ = bytes.Cut(rest, []byte("\n"))
		line = bytes.TrimSpace(line)
	}
	return line, rest
}
