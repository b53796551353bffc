package tree

// scanLiteral reads a literal block scalar whose "|" is at start, and moves to the content after it. It
// returns false for anything unusual, and the caller then gives the document to the YAML parser.
//
// A node is only an offset and a length in the stored text. So the indentation is marked to be cut out of
// that text, which makes the value one substring:
//
//	source      stored
//	script: |   script: |
//	  set -e    set -e
//	  reboot    reboot
func (s *Scanner) scanLiteral(start, parentColumn int) bool {
	chomping := keepOneBreak
	i := start + 1
	if i < len(s.data) && (s.data[i] == keepNoBreak || s.data[i] == keepAllBreaks) {
		chomping = s.data[i]
		i++
	}
	if i >= len(s.data) || s.data[i] != '\n' {
		return false
	}

	firstLine := i + 1
	indent := s.blockIndent(firstLine)
	if indent <= parentColumn {
		return false
	}
	body, ok := s.scanLiteralBody(firstLine, indent)
	if !ok {
		return false
	}

	s.Scalar(start, body.valueLength(chomping), Literal)
	s.pos = body.end
	return s.nextContentLine() && s.col <= parentColumn
}

// The chomping indicator after the "|" says which of the final line breaks belong to the value.
const (
	keepOneBreak  byte = 0 // no indicator
	keepNoBreak   byte = '-'
	keepAllBreaks byte = '+'
)

// literalBody measures the lines of a block scalar, with their line breaks but without their indentation.
type literalBody struct {
	length                 int
	lengthWithoutBlankTail int
	// end is the offset of the first line after the block.
	end int
}

func (b literalBody) valueLength(chomping byte) int {
	switch chomping {
	case keepNoBreak:
		return b.lengthWithoutBlankTail - len("\n")
	case keepAllBreaks:
		return b.length
	default:
		return b.lengthWithoutBlankTail
	}
}

// scanLiteralBody measures the lines of the block, and marks their indentation to be cut.
func (s *Scanner) scanLiteralBody(lineStart, indent int) (body literalBody, ok bool) {
	for lineStart < len(s.data) {
		lineEnd := s.lineEnd(lineStart)
		line := s.data[lineStart:lineEnd]
		spaces := leadingSpaces(line)
		if spaces < len(line) && spaces < indent { // The line ends the block.
			if line[spaces] == '\t' {
				return literalBody{}, false
			}
			break
		}
		if lineEnd == len(s.data) || !isPrintable(line) { // The last line of the data may lack its line break.
			return literalBody{}, false
		}

		lineIndent := min(spaces, indent)
		s.cuts = append(s.cuts, cut{from: lineStart, to: lineStart + lineIndent, ignoresColumns: true})
		body.length += len(line) - lineIndent + len("\n")
		if len(line) > indent {
			body.lengthWithoutBlankTail = body.length
		}
		lineStart = lineEnd + 1
	}
	body.end = lineStart
	return body, true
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
