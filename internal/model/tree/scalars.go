package tree

import "bytes"

// scanPlain adds the node of an unquoted scalar, which ends with its line or at a comment, and returns
// the offset after it. The scanner is only a fast path: ok is false for anything unusual, and the caller
// then gives the document to the YAML parser.
func (s *Scanner) scanPlain(start int) (end int, ok bool) {
	i := start
	for i < len(s.data) {
		b := s.data[i]
		if byteClass[b] == ordinaryByte {
			i++
			continue
		}
		if b == '\n' || s.startsTrailingComment(i) {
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
	s.Scalar(start, i-start, plainStyle)
	return i, true
}

// startsPlainScalar accepts the dash of "--flag", but not that of a list item.
func (s *Scanner) startsPlainScalar(i int) bool {
	return byteClass[s.data[i]] == ordinaryByte || s.data[i] == '-' && !s.isSpaceOrEnd(i+1)
}

func (s *Scanner) startsTrailingComment(i int) bool { return s.data[i] == '#' && s.data[i-1] == ' ' }

// scanQuoted reads a quoted scalar that ends on its line.
func (s *Scanner) scanQuoted(start int) (end int, ok bool) {
	quote, style := s.data[start], Double
	if quote == '\'' {
		style = Single
	}
	escaped := false
	for i := start + 1; i < len(s.data); i++ {
		switch b := s.data[i]; {
		case b == quote && quote == '\'' && i+1 < len(s.data) && s.data[i+1] == quote: // as in 'it''s'
			escaped = true
			i++
		case b == quote:
			text := s.data[start+1 : i]
			if !escaped {
				s.Scalar(start, len(text), style)
				return i + 1, isPrintable(text)
			}
			if text, ok = unescape(text, style); ok {
				s.Aside(start, string(text), style) // The node cannot point into the source, so store its value.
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
