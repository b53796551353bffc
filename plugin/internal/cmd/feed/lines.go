package feed

import (
	"io"
	"strings"
	"unicode/utf8"
)

// Lines ends a text of several lines. A terminal would break those that are too long for it
// inside a word, so they are wrapped. The others keep their spacing.
func Lines(out io.Writer, text string) string { return wrapLong(text, terminalWidth(out)) }

func wrapLong(text string, width int) string {
	var b strings.Builder
	for line := range strings.SplitSeq(text, "\n") {
		if utf8.RuneCountInString(line) <= width {
			b.WriteString(line + "\n")
		} else {
			b.WriteString(wrap(line, width))
		}
	}
	return b.String()
}
