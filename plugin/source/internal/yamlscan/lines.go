package yamlscan

import (
	"bytes"
	"cmp"
	"slices"
	"unicode/utf8"
)

// lineMap translates positions of the YAML parser, which are relative to the
// text it was given, into positions of the file.
type lineMap struct {
	// noPositions is set for rendered text, which is in no file.
	noPositions bool
	// linesAbove counts the file's lines above the document.
	linesAbove int
	// jumps correct the lines of a text that is only a part of its document.
	jumps []jump
	// lineStarts is set only if the text has a rare line break (see hasRareBreak), which the parser
	// counts and editors do not.
	lineStarts []lineStart
}

// jump says that skipped must be added to the line numbers from line (counted from 1) on.
//
// If lines 3 to 100 of a List were cut out as items, the parser's line 3 is the document's line 101, and
// the jump is {line: 3, skipped: 98}. skipped includes the lines of all earlier jumps.
type jump struct{ line, skipped int }

// lineStart is where one of the parser's lines begins in the document. Both fields count from 0.
type lineStart struct{ line, column int }

func newLineMap(c chunk) lineMap {
	m := lineMap{noPositions: c.rendered, linesAbove: c.line - 1, jumps: c.jumps}
	if hasRareBreak(c.data) {
		m.lineStarts = findLineStarts(c.data)
	}
	return m
}

// position translates a line and column, both counted from 1.
func (m lineMap) position(line, column int) (int, int) {
	if m.noPositions {
		return 0, 0
	}
	if line >= 1 && line <= len(m.lineStarts) {
		at := m.lineStarts[line-1]
		return at.line + 1 + m.linesAbove, at.column + column
	}

	// Apply the last jump at or before the line.
	i, found := slices.BinarySearchFunc(m.jumps, line, func(j jump, line int) int { return cmp.Compare(j.line, line) })
	if found {
		i++
	}
	if i > 0 {
		line += m.jumps[i-1].skipped
	}
	return line + m.linesAbove, column
}

// hasRareBreak reports whether the text has a line break that is neither LF nor CR LF.
func hasRareBreak(data []byte) bool {
	for rest := data; ; {
		i := bytes.IndexByte(rest, '\r')
		if i < 0 {
			break
		}
		if i+1 >= len(rest) || rest[i+1] != '\n' {
			return true
		}
		rest = rest[i+1:]
	}
	return bytes.Contains(data, []byte("\u0085")) || bytes.Contains(data, []byte("\u2028")) || bytes.Contains(data, []byte("\u2029"))
}

// findLineStarts returns where each of the parser's lines begins in an editor. In "a\u2028b", the
// parser's second line begins at {line: 0, column: 2}.
func findLineStarts(data []byte) []lineStart {
	out := []lineStart{{}}
	at := lineStart{}
	for i := 0; i < len(data); {
		r, size := utf8.DecodeRune(data[i:])
		i += size
		at.column++
		switch {
		case r == '\n':
			at = lineStart{line: at.line + 1}
			out = append(out, at)
		case r == '\r' && (i >= len(data) || data[i] != '\n'), r == '\u0085', r == '\u2028', r == '\u2029':
			out = append(out, at)
		}
	}
	return out
}
