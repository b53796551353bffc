package onboard

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// pipedWidth is the line width when the output is not a terminal.
const pipedWidth = 100

func lineWidth(style display.Style) int {
	return cmp.Or(style.Width, pipedWidth)
}

// wrapLine wraps a line, with a hanging indent for list items.
func wrapLine(line string, width int) string {
	words := strings.TrimLeft(line, " ")
	indent := line[:len(line)-len(words)]
	hanging := ""
	if indent != "" {
		hanging = indent + "  "
	}

	text := display.Style{Width: width}.Wrap(display.Clean(words), indent, hanging)

	// Sanitize again: wrapping may have moved a CI workflow command to the start of a line.
	return display.Sanitize(text)
}
