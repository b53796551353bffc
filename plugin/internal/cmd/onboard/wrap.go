package onboard

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// pipedWidth is the line width when the output is not a terminal.
const pipedWidth = 100

func lineWidth(style report.Style) int {
	if style.Width == 0 {
		return pipedWidth
	}
	return style.Width
}

// codeSpan is a command or a setting that the reader may copy.
var codeSpan = regexp.MustCompile("`[^`]+`")

// nonBreakingSpace temporarily replaces the spaces in a code span. report.Clean removes it from input.
const nonBreakingSpace = "\x00"

// wrapLine wraps a line, with a hanging indent for list items. It keeps code spans whole if they fit.
func wrapLine(line string, width int) string {
	words := strings.TrimLeft(line, " ")
	indent := line[:len(line)-len(words)]
	hanging := ""
	if indent != "" {
		hanging = indent + "  "
	}

	words = codeSpan.ReplaceAllStringFunc(report.Clean(words), func(span string) string {
		if len(hanging)+len(span) >= width {
			return span
		}
		return strings.ReplaceAll(span, " ", nonBreakingSpace)
	})
	text := report.Style{Width: width}.Wrap(words, indent, hanging)

	// Sanitize again: wrapping may have moved a CI workflow command to the start of a line.
	return report.Sanitize(strings.ReplaceAll(text, nonBreakingSpace, " "))
}
