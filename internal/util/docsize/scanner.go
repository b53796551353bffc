package docsize

import "bytes"

// scanner counts keys and list items without parsing them. It knows enough YAML to skip scalars and
// comments, and leaves syntax errors to the parser.
type scanner struct {
	text []byte
	pos  int
}

// scanDocument reads up to the end of the next document, and returns its counts.
func (s *scanner) scanDocument() *document {
	d := &document{}
	rootIndent := -1
	itemIndent := -1
	for s.pos < len(s.text) {
		lineStart := s.pos
		s.skipSpaces()
		indent := s.pos - lineStart

		switch {
		case s.atLineEnd():
			s.skipLine()
			continue
		case indent == 0 && s.atSeparator():
			s.pos += len("---")
			return d
		case rootIndent < 0:
			rootIndent = indent
			d.whole.start = s.pos
			if s.atCollection() {
				s.scanFlowCollection(d, true)
				return d // JSON values may follow each other without a separator
			}
		}

		startsItem := s.atDash() && d.isInItems() && (itemIndent < 0 || indent == itemIndent)
		if startsItem {
			itemIndent = indent
			d.currentItem = extent{start: s.pos}
		}
		s.scanBlockLine(d, lineStart, indent == rootIndent && !s.atDash())
	}
	return d
}

// scanBlockLine reads a line in block style, and the lines on which its value continues.
func (s *scanner) scanBlockLine(d *document, lineStart int, topLevel bool) {
	// The continuation lines of a scalar are indented more than its key or dash.
	parentColumn := s.pos - lineStart
	for s.atDash() {
		d.countEntry()
		parentColumn = s.pos - lineStart
		s.pos++
		s.skipSpaces()
	}

	s.skipProperties()
	column := s.pos - lineStart
	if !s.atCollection() && !s.atBlockScalar() {
		key := s.scanScalar(false)
		if !s.skipColon() {
			s.skipScalarLines(parentColumn)
			return
		}
		if topLevel {
			d.currentTopLevelKey = key
		}
		d.countEntry()
		parentColumn = column
		s.skipProperties()
	}

	switch {
	case s.atLineEnd():
		s.skipLine()
	case s.atCollection():
		s.scanFlowCollection(d, false)
		s.skipLine()
	default:
		value := s.scanScalar(false)
		if topLevel && string(d.currentTopLevelKey) == "kind" {
			d.kind = value
		}
		s.skipScalarLines(parentColumn)
	}
}

// maxParsedDepth is the nesting at which the YAML parser gives up.
const maxParsedDepth = 10_000

// scanFlowCollection counts the entries of a map or list in brackets. An entry starts after an opening
// bracket or a comma. Its first token is a key or a list item.
func (s *scanner) scanFlowCollection(d *document, isWholeDocument bool) {
	// The depth is 1 among the top-level keys, and 2 among the entries of their values.
	depth := 1
	if isWholeDocument {
		depth = 0
	}

	startDepth := depth
	expectsEntry := false
	for s.pos < len(s.text) {
		switch s.text[s.pos] {
		case ' ', '\t', '\r', '\n', ':':
			s.pos++
			continue
		case '#':
			s.skipLine()
			continue
		case ',':
			s.pos++
			expectsEntry = true
			continue
		case '}', ']':
			s.pos++
			expectsEntry = false
			depth--
			if depth == startDepth {
				return
			}
			continue
		}

		if depth > maxParsedDepth {
			// The parser stops here too, and reports the nesting.
			s.pos = len(s.text)
			return
		}

		isEntry := expectsEntry
		if isEntry && depth == 2 && s.atCollection() {
			d.currentItem = extent{start: s.pos}
		}
		expectsEntry = s.atCollection()
		switch {
		case expectsEntry:
			s.pos++
			depth++
		case depth > 1: // Only top-level scalars matter: a key, or the value of "kind".
			s.scanScalar(true)
		case isEntry:
			d.currentTopLevelKey = s.scanScalar(true)
		case string(d.currentTopLevelKey) == "kind":
			d.kind = s.scanScalar(true)
		default:
			s.scanScalar(true)
		}
		if isEntry {
			d.countEntry()
		}
	}
}

// scanScalar reads a quoted scalar, or the part of a plain scalar that is on this line.
func (s *scanner) scanScalar(inFlow bool) []byte {
	start := s.pos
	if s.at('"') || s.at('\'') {
		return s.scanQuotedScalar()
	}
	for ; s.pos < len(s.text); s.pos++ {
		// A case that does not continue has found the end of the scalar.
		switch s.text[s.pos] {
		case '\n': // A line break always ends it.
		case ':':
			if !s.isSpaceOrEnd(s.pos + 1) {
				continue
			}
		case '#':
			if s.pos > start && !s.isSpaceOrEnd(s.pos-1) {
				continue
			}
		case ',', '[', ']', '{', '}':
			if !inFlow {
				continue
			}
		default:
			continue
		}
		break
	}
	return bytes.TrimSpace(s.text[start:s.pos])
}

func (s *scanner) scanQuotedScalar() []byte {
	quote := s.text[s.pos]
	start := s.pos + 1
	for s.pos = start; s.pos < len(s.text); s.pos++ {
		b := s.text[s.pos]
		startsEscape := b == '\\' && quote == '"' || quote == '\'' && bytes.HasPrefix(s.text[s.pos:], []byte("''"))
		if startsEscape {
			s.pos++
		} else if b == quote {
			s.pos++
			return s.text[start : s.pos-1]
		}
	}
	s.pos = len(s.text)
	return s.text[start:]
}

// skipScalarLines skips the rest of the line, and the following lines that are indented past column.
func (s *scanner) skipScalarLines(column int) {
	for s.skipLine(); s.pos < len(s.text); s.skipLine() {
		lineStart := s.pos
		s.skipSpaces()
		if !s.atLineEnd() && s.pos-lineStart <= column {
			s.pos = lineStart
			return
		}
	}
}

func (s *scanner) skipProperties() {
	for s.at('&') || s.at('!') {
		for !s.isSpaceOrEnd(s.pos) {
			s.pos++
		}
		s.skipSpaces()
	}
}

func (s *scanner) skipColon() bool {
	s.skipSpaces()
	if !s.at(':') {
		return false
	}
	s.pos++
	s.skipSpaces()
	return true
}

func (s *scanner) skipSpaces() {
	for s.at(' ') || s.at('\t') || s.at('\r') {
		s.pos++
	}
}

func (s *scanner) skipLine() {
	if n := bytes.IndexByte(s.text[s.pos:], '\n'); n >= 0 {
		s.pos += n + 1
	} else {
		s.pos = len(s.text)
	}
}

func (s *scanner) at(b byte) bool { return s.pos < len(s.text) && s.text[s.pos] == b }

func (s *scanner) atDash() bool { return s.at('-') && s.isSpaceOrEnd(s.pos+1) }

func (s *scanner) atCollection() bool { return s.at('{') || s.at('[') }

func (s *scanner) atBlockScalar() bool { return s.at('|') || s.at('>') }

// atLineEnd reports whether only a comment, or nothing, is left on the line.
func (s *scanner) atLineEnd() bool { return s.pos == len(s.text) || s.at('\n') || s.at('#') }

func (s *scanner) atSeparator() bool {
	return bytes.HasPrefix(s.text[s.pos:], []byte("---")) && s.isSpaceOrEnd(s.pos+len("---"))
}

func (s *scanner) isSpaceOrEnd(i int) bool {
	if i >= len(s.text) {
		return true
	}
	b := s.text[i]
	return b == ' ' || b == '\t' || b == '\r' || b == '\n'
}
