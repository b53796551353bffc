package html

import (
	"html/template"
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

var codeSpan = regexp.MustCompile("`([^`]+)`")

// prose escapes a sentence, and shows what it has in backticks as code.
func prose(text string) template.HTML {
	return withCode(display.Clean(text))
}

// withCode is like prose, for a text that display.Clean has already handled.
func withCode(text string) template.HTML {
	escaped := template.HTMLEscapeString(text)
	return template.HTML(codeSpan.ReplaceAllString(escaped, "<code>$1</code>"))
}
