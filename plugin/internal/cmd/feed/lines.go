package feed

import (
	"io"
	"strings"
	"unicode/utf8"
)

// WrapLines wraps the lines of text that are too long for the terminal, and ends each line with a
// newline. Shorter lines keep their spacing.
func WrapLines(out io.Writer, text string) string { return wrapLong(text, terminalWidth(out)) }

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
