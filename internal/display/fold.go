package display

import (
	"strings"
	"unicode/utf8"
)

// firstWideRune is the first character that takes two columns. Some later ones take only one, which
// merely makes their row shorter than it could be.
const firstWideRune = 0x1100

// ScreenRows splits a text into the rows that it takes on a terminal, and escapes whatever could move the
// cursor. A line that is wider than the terminal continues in the next row.
func ScreenRows(s Style, text string) []string {
	var rows []string
	for line := range strings.SplitSeq(CleanTerminal(strings.ReplaceAll(text, "\t", " "), s.Color), "\n") {
		start, column := 0, 0
		for i := 0; i < len(line); {
			if n := colorSequenceLen(line[i:]); n > 0 {
				i += n
				continue
			}
			r, size := utf8.DecodeRuneInString(line[i:])
			width := 1
			if r >= firstWideRune {
				width = 2
			}
			if column+width > s.Width {
				rows = append(rows, line[start:i])
				start, column = i, 0
			}
			column += width
			i += size
		}
		rows = append(rows, line[start:])
	}
	return rows
}
