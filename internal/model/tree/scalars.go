package tree

import (
	"bytes"
	"unicode/utf8"
)

// byteClass classifies each byte for the scanner.
var byteClass = func() (t [256]uint8) {
	for b := range t {
		switch {
		case b >= utf8.RuneSelf:
			t[b] = nonASCIIByte
		case b < ' ' && b != '\t' || b == 0x7f:
			t[b] = controlByte
		case bytes.IndexByte([]byte("\t !\"#%&'*,-:>?@[]`{|}"), byte(b)) >= 0:
			t[b] = indicatorByte
		}
	}
	return t
}()

const (
	// ordinaryByte can begin an unquoted scalar, and has no special meaning in one.
	ordinaryByte uint8 = iota
	// indicatorByte can have a meaning in YAML, depending on its place.
	indicatorByte
	// controlByte is a line break, or a byte that YAML does not allow.
	controlByte
	nonASCIIByte
)

// isPrintable reports whether the YAML parser accepts the characters of a line.
func isPrintable(line []byte) bool {
	for i := 0; i < len(line); {
		switch byteClass[line[i]] {
		case controlByte:
			return false
		case nonASCIIByte:
			size := printableRuneSize(line[i:])
			if size == 0 {
				return false
			}
			i += size
		default:
			i++
		}
	}
	return true
}

// printableRuneSize returns the size of a non-ASCII character, or 0 if YAML forbids it or reads it as a
// line break.
func printableRuneSize(text []byte) int {
	r, size := utf8.DecodeRune(text)
	switch {
	case r < 0xa0, r == '\u2028', r == '\u2029', r == '\uFEFF', r == utf8.RuneError, r == '\uFFFE', r == '\uFFFF':
		return 0
	}
	return size
}

// scanPlain reads an unquoted scalar up to the end of its line or a comment. Like all scan methods, it
// returns false for anything unusual, which the YAML parser then handles.
func (s *Scanner) scanPlain(start int) (end int, ok bool) {
	i := start
	for i < len(s.data) {
		b := s.data[i]
		if byteClass[b] == ordinaryByte {
			i++
			continue
		}
		if b == '\n' || b == '#' && s.data[i-1] == ' ' {
			break
		}
		switch {
		case byteClass[b] == controlByte, b == ':' && s.isSpaceOrEnd(i+1), b == '\t':
			return 0, false
		case byteClass[b] == nonASCIIByte:
			size := printableRuneSize(s.data[i:])
			if size == 0 {
				return 0, false
			}
			i += size
		default:
			i++
		}
	}
	for s.data[i-1] == ' ' {
		i--
	}
	s.Scalar(start, i-start, 0)
	return i, true
}

// scanQuoted reads a quoted scalar that ends on its line.
func (s *Scanner) scanQuoted(start int) (end int, ok bool) {
	quote, style := s.data[start], Double
	if quote == '\'' {
		style = Single
	}
	escaped := false
	for i := start + 1; i < len(s.data); i++ {
		switch b := s.data[i]; {
		case b == quote && quote == '\'' && i+1 < len(s.data) && s.data[i+1] == quote:
			escaped = true
			i++
		case b == quote:
			text := s.data[start+1 : i]
			if !escaped {
				s.Scalar(start, len(text), style)
				return i + 1, isPrintable(text)
			}
			if text, ok = unescape(text, style); ok {
				s.Aside(start, string(text), style)
			}
			return i + 1, ok
		case b == '\\' && quote == '"':
			escaped = true
			i++
		case b == '\n':
			return 0, false
		}
	}
	return 0, false
}

var escapes = map[byte]byte{'"': '"', '\\': '\\', '/': '/', 'n': '\n', 't': '\t', 'r': '\r'}

// unescape decodes the common escapes of a quoted scalar. ok is false for any other.
func unescape(text []byte, style Style) (out []byte, ok bool) {
	if !isPrintable(text) {
		return nil, false
	}
	if style == Single {
		return bytes.ReplaceAll(text, []byte("''"), []byte("'")), true
	}
	for {
		i := bytes.IndexByte(text, '\\')
		if i < 0 {
			return append(out, text...), true
		}
		if i+1 == len(text) {
			return nil, false
		}
		out = append(out, text[:i]...)
		b, known := escapes[text[i+1]]
		if !known {
			return nil, false
		}
		out = append(out, b)
		text = text[i+2:]
	}
}

// scanLiteral reads a literal block scalar, which starts with "|". It cuts the indentation out of the
// stored text, so that the value is one substring of it.
func (s *Scanner) scanLiteral(start, parentColumn int) bool {
	chomping := byte(0)
	i := start + 1
	if i < len(s.data) && (s.data[i] == '-' || s.data[i] == '+') {
		chomping = s.data[i]
		i++
	}
	if i >= len(s.data) || s.data[i] != '\n' {
		return false
	}
	i++

	indent := s.blockIndent(i)
	if indent <= parentColumn {
		return false
	}

	// length counts all lines without their indentation. end leaves out the blank lines at the end.
	length, end := 0, 0
	for i < len(s.data) {
		stop := s.lineEnd(i)
		line := s.data[i:stop]
		spaces := leadingSpaces(line)
		if spaces < len(line) && spaces < indent {
			if line[spaces] == '\t' {
				return false
			}
			break
		}
		if stop == len(s.data) || !isPrintable(line) {
			return false // A last line without a line break is left to the parser.
		}
		s.cuts = append(s.cuts, cut{from: i, to: i + min(spaces, indent), ignoresColumns: true})
		length += len(line) - min(spaces, indent) + 1
		if len(line) > indent {
			end = length
		}
		i = stop + 1
	}

	switch chomping {
	case '-':
		end--
	case '+':
		end = length
	}
	s.Scalar(start, end, Literal)
	s.pos = i
	return s.nextContentLine() && s.col <= parentColumn
}

// blockIndent returns the indentation of a block scalar's first line with content. It returns 0 if a
// line of only white space, or a tab, makes that unclear.
func (s *Scanner) blockIndent(i int) int {
	for i < len(s.data) {
		end := s.lineEnd(i)
		if n := leadingSpaces(s.data[i:end]); n < end-i && s.data[i+n] != '\t' {
			return n
		}
		if end > i {
			return 0
		}
		i = end + 1
	}
	return 0
}

func leadingSpaces(line []byte) int {
	n := 0
	for n < len(line) && line[n] == ' ' {
		n++
	}
	return n
}
