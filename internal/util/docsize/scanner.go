package docsize

import "bytes"

// scanner counts keys and list items without parsing them. It knows enough YAML to skip scalars and
// comments, and leaves syntax errors to the parser.
//
// The counts are compared with a limit for one Kubernetes object. A List may hold many objects, so the
// scanner also notes a document's top-level "kind", and where each element of its "items" begins.
type scanner struct {
	text []byte
	pos  int
}

// style says whether the scanner is inside brackets, where commas and brackets end a plain scalar.
type style int

const (
	blockStyle style = iota
	flowStyle
)

// scanDocument reads up to the end of the next document, and returns its counts.
func (s *scanner) scanDocument() *document {
	d := &document{}
	const notSeen = -1
	rootIndent := notSeen // of the top-level keys
	itemIndent := notSeen // of the dashes directly below "items"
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
		case rootIndent == notSeen:
			rootIndent = indent
			d.whole.start = s.pos
			if s.atOpeningBracket() {
				s.scanFlowCollection(d, outsideDocument)
				return d // JSON values may follow each other without a separator
			}
		}

		startsItem := s.atDash() && d.isInItems() && (itemIndent == notSeen || indent == itemIndent)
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

	s.skipAnchorsAndTags()
	column := s.pos - lineStart
	if !s.atOpeningBracket() && !s.atBlockScalar() {
		key := s.scanScalar(blockStyle)
		if !s.skipColon() { // It was a value, and no key.
			s.skipScalarLines(parentColumn)
			return
		}
		if topLevel {
			d.currentTopLevelKey = key
		}
		d.countEntry()
		parentColumn = column
		s.skipAnchorsAndTags()
	}

	switch {
	case s.atLineEnd():
		s.skipLine()
	case s.atOpeningBracket():
		s.scanFlowCollection(d, amongTopLevelKeys)
		s.skipLine()
	default:
		value := s.scanScalar(blockStyle)
		if topLevel && string(d.currentTopLevelKey) == "kind" {
			d.kind = value
		}
		s.skipScalarLines(parentColumn)
	}
}

// These are depths of nesting in a document such as {"kind": "List", "items": [{...}, {...}]}.
const (
	outsideDocument   = 0
	amongTopLevelKeys = 1
	amongItems        = 2
	// maxParsedDepth is where the YAML parser gives up.
	maxParsedDepth = 10_000
)

// scanFlowCollection counts the entries of a map or list in brackets. An entry starts after an opening
// bracket or a comma. Its first token is a key or a list item.
func (s *scanner) scanFlowCollection(d *document, startDepth int) {
	depth := startDepth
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

		opensCollection := s.atOpeningBracket()
		switch {
		case opensCollection:
			if expectsEntry && depth == amongItems {
				d.currentItem = extent{start: s.pos}
			}
			s.pos++
			depth++
		case depth > amongTopLevelKeys: // Only top-level scalars matter: a key, or the value of "kind".
			s.scanScalar(flowStyle)
		case expectsEntry:
			d.currentTopLevelKey = s.scanScalar(flowStyle)
		case string(d.currentTopLevelKey) == "kind":
			d.kind = s.scanScalar(flowStyle)
		default:
			s.scanScalar(flowStyle)
		}
		if expectsEntry {
			d.countEntry()
		}
		expectsEntry = opensCollection
	}
}

// scanScalar reads a quoted scalar, or the part of a plain scalar that is on this line.
func (s *scanner) scanScalar(in style) []byte {
	start := s.pos
	if s.at('"') || s.at('\'') {
		return s.scanQuotedScalar()
	}
	s.skipPlainScalar(in)
	return bytes.TrimSpace(s.text[start:s.pos])
}

func (s *scanner) skipPlainScalar(in style) {
	for start := s.pos; s.pos < len(s.text); s.pos++ {
		switch s.text[s.pos] {
		case '\n':
			return
		case ':':
			if s.isSpaceOrEnd(s.pos + 1) {
				return
			}
		case '#':
			if s.pos == start || s.isSpaceOrEnd(s.pos-1) {
				return
			}
		case ',', '[', ']', '{', '}':
			if in == flowStyle {
				return
			}
		}
	}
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

func (s *scanner) skipAnchorsAndTags() {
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

func (s *scanner) atOpeningBracket() bool { return s.at('{') || s.at('[') }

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
