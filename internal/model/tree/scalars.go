package tree

import (
	"bytes"
	"unicode/utf8"
)

// class of a byte in plain text.
var class = func() (t [256]uint8) {
	for b := range t {
		switch {
		case b >= utf8.RuneSelf:
			t[b] = wide
		case b < ' ' && b != '\t' || b == 0x7f:
			t[b] = odd
		case bytes.IndexByte([]byte("\t !\"#%&'*,-:>?@[]`{|}"), byte(b)) >= 0:
			t[b] = sign
		}
	}
	return t
}()

const (
	// word bytes can begin a plain text and mean nothing in it.
	word uint8 = iota
	// sign bytes can mean something.
	sign
	// odd bytes end a line, or are none that a text holds.
	odd
	wide
)

// printable reports whether the YAML parser accepts the characters of a line.
func printable(line []byte) bool {
	for i := 0; i < len(line); {
		switch class[line[i]] {
		case odd:
			return false
		case wide:
			size := wideRune(line[i:])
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

// wideRune is the size of a character beyond ASCII, 0 for those that YAML does
// not have or takes for line breaks.
func wideRune(text []byte) int {
	r, size := utf8.DecodeRune(text)
	switch {
	case r < 0xa0, r == '\u2028', r == '\u2029', r == '\uFEFF', r == utf8.RuneError, r == '\uFFFE', r == '\uFFFF':
		return 0
	}
	return size
}

// plain reads a text without quotes up to the end of its line.
func (s *Scanner) plain(start int) (end int, ok bool) {
	i := start
	for i < len(s.data) {
		b := s.data[i]
		if class[b] == word {
			i++
			continue
		}
		if b == '\n' || b == '#' && s.data[i-1] == ' ' {
			break
		}
		switch {
		case class[b] == odd, b == ':' && s.blank(i+1), b == '\t':
			return 0, false
		case class[b] == wide:
			size := wideRune(s.data[i:])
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

// quote reads a text in quotes that ends on its line.
func (s *Scanner) quote(start int) (end int, ok bool) {
	mark, style := s.data[start], Double
	if mark == '\'' {
		style = Single
	}
	escaped := false
	for i := start + 1; i < len(s.data); i++ {
		switch b := s.data[i]; {
		case b == mark && mark == '\'' && i+1 < len(s.data) && s.data[i+1] == mark:
			escaped = true
			i++
		case b == mark:
			text := s.data[start+1 : i]
			if !escaped {
				s.Scalar(start, len(text), style)
				return i + 1, printable(text)
			}
			if text, ok = unescape(text, style); ok {
				s.Aside(start, string(text), style)
			}
			return i + 1, ok
		case b == '\\' && mark == '"':
			escaped = true
			i++
		case b == '\n':
			return 0, false
		}
	}
	return 0, false
}

var escapes = map[byte]byte{'"': '"', '\\': '\\', '/': '/', 'n': '\n', 't': '\t', 'r': '\r'}

func unescape(text []byte, style Style) (out []byte, ok bool) {
	if !printable(text) {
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

// literal reads a block of text that keeps its line breaks.
func (s *Scanner) literal(start, col int) bool {
	keep := byte(0)
	i := start + 1
	if i < len(s.data) && (s.data[i] == '-' || s.data[i] == '+') {
		keep = s.data[i]
		i++
	}
	if i >= len(s.data) || s.data[i] != '\n' {
		return false
	}
	i++
	indent := s.blockIndent(i)
	if indent <= col {
		return false
	}
	// length counts what is left of the lines, end what belongs to the text.
	length, end := 0, 0
	for i < len(s.data) {
		stop := s.lineEnd(i)
		line := s.data[i:stop]
		spaces := leading(line)
		if spaces < len(line) && spaces < indent {
			if line[spaces] == '\t' {
				return false
			}
			break
		}
		if stop == len(s.data) || !printable(line) {
			return false // without its line break the text is a special case
		}
		s.cuts = append(s.cuts, cut{i, i + min(spaces, indent), true})
		if length += len(line) - min(spaces, indent) + 1; len(line) > indent {
			end = length
		}
		i = stop + 1
	}
	switch keep {
	case '-':
		end--
	case '+':
		end = length
	}
	s.Scalar(start, end, Literal)
	s.pos = i
	return s.next() && s.col <= col
}

// blockIndent is the indentation of a block of text, 0 if that is not plain.
func (s *Scanner) blockIndent(i int) int {
	for i < len(s.data) {
		end := s.lineEnd(i)
		if n := leading(s.data[i:end]); n < end-i && s.data[i+n] != '\t' {
			return n
		}
		if end > i {
			return 0
		}
		i = end + 1
	}
	return 0
}

func leading(line []byte) int {
	n := 0
	for n < len(line) && line[n] == ' ' {
		n++
	}
	return n
}
