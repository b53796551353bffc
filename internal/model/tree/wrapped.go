package tree

import "bytes"

// kubectl and the generators of CRDs wrap each text at column 80:
//
//	message: 'Waiting for the machines of this pool: 2 of 3 are
//	  available'
//
// YAML trims the lines, and joins them with a space, or with one line break for each blank line between them.

// continuation is the next line with content, after a line of a wrapped scalar.
type continuation struct {
	start      int
	blankLines int
}

// continuationAfter finds the line that follows the line break at lineEnd. ok is false if there is none,
// or if it is not indented beyond the scalar's key or dash.
func (s *Scanner) continuationAfter(lineEnd, parentColumn int) (next continuation, ok bool) {
	for lineEnd < len(s.data) {
		next.start = s.skipSpaces(lineEnd + 1)
		if next.start == len(s.data) {
			break
		}
		if s.data[next.start] != '\n' {
			return next, next.start-(lineEnd+1) > parentColumn
		}
		next.blankLines++
		lineEnd = next.start
	}
	return continuation{}, false
}

func (c continuation) appendSeparator(value []byte) []byte {
	if c.blankLines == 0 {
		return append(value, ' ')
	}
	return append(value, bytes.Repeat([]byte("\n"), c.blankLines)...)
}

// plainContinuation finds the line that continues the unquoted text before end. A comment ends the text.
func (s *Scanner) plainContinuation(end, parentColumn int) (next continuation, ok bool) {
	lineEnd := s.skipSpaces(end)
	if lineEnd == len(s.data) || s.data[lineEnd] != '\n' {
		return continuation{}, false
	}
	next, ok = s.continuationAfter(lineEnd, parentColumn)
	return next, ok && s.data[next.start] != '#'
}

// scanWrappedPlain reads an unquoted scalar whose first line is start to end, and returns the offset after it.
func (s *Scanner) scanWrappedPlain(start, end, parentColumn int) (int, bool) {
	value := append(s.wrappedText[:0], s.data[start:end]...) //nolint:gocritic // addWrapped stores the buffer again.
	for {
		next, ok := s.plainContinuation(end, parentColumn)
		if !ok {
			s.addWrapped(start, end, value, plainStyle)
			return end, true
		}
		if end, ok = s.endOfPlainLine(next.start); !ok {
			return 0, false
		}
		value = append(next.appendSeparator(value), s.data[next.start:end]...)
	}
}

// scanWrappedQuoted reads a quoted scalar that does not close on its line, and returns the offset after it.
func (s *Scanner) scanWrappedQuoted(start, parentColumn int) (end int, ok bool) {
	quote := s.data[start]
	value := s.wrappedText[:0]
	for lineStart := start + 1; ; {
		line := s.quotedLineAt(lineStart, quote)
		text := s.data[lineStart:line.end]
		if !line.closes {
			text = bytes.TrimRight(text, " ")
		}
		if bytes.IndexByte(text, '\t') >= 0 { // YAML would trim a tab too.
			return 0, false
		}
		if text, ok = unescape(text, quoteStyle(quote)); !ok {
			return 0, false
		}
		value = append(value, text...)
		if line.closes {
			s.addWrapped(start, line.end+1, value, quoteStyle(quote))
			return line.end + 1, true
		}

		next, ok := s.continuationAfter(line.end, parentColumn)
		if !ok {
			return 0, false
		}
		value = next.appendSeparator(value)
		lineStart = next.start
	}
}

// addWrapped stores the value apart. Of the source text, only the first byte stays, to give the node its position.
func (s *Scanner) addWrapped(start, end int, value []byte, style Style) {
	s.Aside(start, string(value), style)
	s.cuts = append(s.cuts, cut{from: start + 1, to: end, ignoresColumns: true})
	s.wrappedText = value
}
