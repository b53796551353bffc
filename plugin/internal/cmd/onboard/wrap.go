package onboard

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// pipedWidth is for a pager or a file. The report is prose; programs read its JSON.
const pipedWidth = 100

func lineWidth(style report.Style) int {
	if style.Width == 0 {
		return pipedWidth
	}
	return style.Width
}

// codeSpan is a command or a setting that the reader may copy.
var codeSpan = regexp.MustCompile("`[^`]+`")

// boundSpace stands for a space at which no line may end. Cleaned text has no such character.
const boundSpace = "\x00"

// wrapped breaks a line between words. An indented line is an item of a list, so its rest is
// indented further. A code span stays whole if a line can hold it.
func wrapped(line string, width int) string {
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
		return strings.ReplaceAll(span, " ", boundSpace)
	})
	text := report.Style{Width: width}.Wrap(words, indent, hanging)

	// Any word of a commit's subject may now begin a line, where a CI runner looks for commands.
	return report.Sanitize(strings.ReplaceAll(text, boundSpace, " "))
}
