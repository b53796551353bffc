package tree

import (
	"bytes"
	"slices"
)

// Options say how to scan a text.
type Options struct {
	// Line is the line of the text's first byte in its file, or 0 if the text is in no file.
	Line int
	// Begin is the column at which the root begins on the first line. If the text is an item of a list,
	// that is after its dash.
	Begin int
	// Depth is how deep maps and lists may be nested.
	Depth int
	// Managers reports whether to keep metadata.managedFields for a kind. If it is nil, they are always
	// kept.
	Managers func(kind string) bool
	// Excess, if set, chooses further nodes to drop or replace.
	Excess Excess
}

// Scanner is a fast reader for the YAML that kubectl, kustomize and Helm print: block style, wrapped
// text, literal blocks, and flow collections on one line. It gives up on anything else, including errors,
// and the caller then uses the YAML parser. It can be reused for many texts.
type Scanner struct {
	data    []byte
	options Options
	// pos is the offset of the next content, and col is its column, or endOfText.
	pos, col int

	Builder
	// depth is the current nesting of maps and lists.
	depth int
	// sharedMapsByText caches the trees of fieldsV1 blocks, which many documents have in common.
	sharedMapsByText map[string]*Tree
	// recentFieldsV1 is a ring of the latest fieldsV1 blocks. oldestFieldsV1 is the next to be replaced.
	recentFieldsV1 [16][]byte
	oldestFieldsV1 int
	// withoutCR is the reused buffer for a text whose line ends are CR LF.
	withoutCR []byte
	// wrappedText is the reused buffer for the value of a scalar that spans lines.
	wrappedText []byte
}

// endOfText is the column after the last content. It is left of every block, and so ends them all.
const endOfText = -1

// NewScanner returns a scanner that is tuned for many short texts.
func NewScanner() *Scanner { return &Scanner{Builder: Builder{arena: new(arena)}} }

// Scan returns the tree of a text, or false unless the text is one map in the supported style. The
// caller may reuse data afterwards.
func (s *Scanner) Scan(data []byte, o Options) (*Tree, bool) { return s.scanRoot(data, o, Map) }

// ScanList is like Scanner.Scan, for a text that is one list.
func ScanList(s *Scanner, data []byte, o Options) (*Tree, bool) { return s.scanRoot(data, o, List) }

func (s *Scanner) scanRoot(data []byte, o Options, kind Kind) (*Tree, bool) {
	if len(data) >= 1<<31 { // Nodes have 32-bit offsets.
		return nil, false
	}
	data, ok := s.withLFLineEnds(data)
	if !ok {
		return nil, false
	}

	s.Reset()
	s.data = data
	s.options = o
	s.depth = 0

	s.pos = o.Begin
	if o.Begin > 0 {
		s.col = o.Begin
	} else if !s.nextContentLine() {
		return nil, false
	}

	if s.col == endOfText || s.isDash(s.pos) != (kind == List) {
		return nil, false
	}

	at := atRoot
	if kind == List {
		at = elsewhere // Only the root map of an object has the managedFields that may be dropped.
	}
	if !s.scanBlock(at) || s.col != endOfText {
		return nil, false
	}
	return s.Tree(data, o.Line, o.Excess), true
}

// withLFLineEnds replaces each CR LF by LF. That changes no position and no value, since YAML does the
// same within scalars. ok is false if the text has a CR without an LF.
func (s *Scanner) withLFLineEnds(data []byte) (text []byte, ok bool) {
	cr := bytes.IndexByte(data, '\r')
	if cr < 0 {
		return data, true
	}

	s.withoutCR = slices.Grow(s.withoutCR[:0], len(data))
	for cr >= 0 {
		if cr+1 == len(data) || data[cr+1] != '\n' {
			return nil, false
		}
		s.withoutCR = append(s.withoutCR, data[:cr]...)
		data = data[cr+1:]
		cr = bytes.IndexByte(data, '\r')
	}
	return append(s.withoutCR, data...), true
}

// nextContentLine moves from the start of a line to the next content, past blank lines and comments. It
// returns false if the scanner must give up. Reaching the end of the text is no failure.
func (s *Scanner) nextContentLine() bool {
	for i := s.pos; i < len(s.data); {
		start := i
		i = s.skipSpaces(i)
		switch {
		case i == len(s.data): // only spaces were left
		case s.data[i] == '\n':
			i++
		case s.data[i] == '#':
			var ok bool
			if i, ok = s.skipComment(i); !ok {
				return false
			}
		default:
			s.pos, s.col = i, i-start
			endsDocument := s.col == 0 && isDocumentMarker(s.data[i:])
			return !endsDocument && byteClass[s.data[i]] != controlByte && s.data[i] != '\t'
		}
	}
	s.pos, s.col = len(s.data), endOfText
	return true
}

// isDocumentMarker recognizes "---" and "...".
func isDocumentMarker(line []byte) bool {
	return len(line) > 2 && (line[0] == '-' || line[0] == '.') && line[1] == line[0] && line[2] == line[0]
}

// skipComment returns the start of the next line, and whether the comment is valid YAML.
func (s *Scanner) skipComment(i int) (int, bool) {
	end := s.lineEnd(i)
	return min(end+1, len(s.data)), isPrintable(s.data[i:end])
}

// lineEnd returns the offset of the next line break, or the end of the text.
func (s *Scanner) lineEnd(i int) int {
	if n := bytes.IndexByte(s.data[i:], '\n'); n >= 0 {
		return i + n
	}
	return len(s.data)
}

func (s *Scanner) isSpaceOrEnd(i int) bool {
	return i >= len(s.data) || s.data[i] == ' ' || s.data[i] == '\n'
}

// isDash reports whether a list item begins at the offset.
func (s *Scanner) isDash(i int) bool { return s.data[i] == '-' && s.isSpaceOrEnd(i+1) }

// endLine accepts spaces and a comment after a value and goes to the next line.
func (s *Scanner) endLine(i int) bool {
	start := i
	i = s.skipSpaces(i)
	switch {
	case i == len(s.data): // the text ends here
	case s.data[i] == '\n':
		i++
	case s.data[i] == '#' && (i > start || s.data[i-1] == ' '):
		var ok bool
		if i, ok = s.skipComment(i); !ok {
			return false
		}
	default:
		return false
	}
	s.pos = i
	return s.nextContentLine()
}
