package tree

import "bytes"

// endOfBlock returns the end of the indented block below a key, without parsing it. ok is false unless
// every quote and bracket in the block closes on its own line, since only then does the indentation
// show where the block ends.
func (s *Scanner) endOfBlock(keyEnd, keyColumn int) (to int, ok bool) {
	if keyEnd >= len(s.data) || s.data[keyEnd] != '\n' {
		return 0, false
	}

	firstLine := keyEnd + 1
	for lineStart := firstLine; ; lineStart = to {
		contentStart := s.skipSpaces(lineStart)
		if s.isOutsideBlock(lineStart, contentStart, keyColumn) {
			return lineStart, lineStart > firstLine
		}

		to, ok = s.skipBalancedLine(contentStart)
		if ok && string(s.data[contentStart:to]) == fieldsV1Key+"\n" {
			to, ok = s.endOfFieldsV1(to-1, contentStart-lineStart)
		}
		if !ok {
			return to, false
		}
	}
}

const fieldsV1Key = "fieldsV1:"

// endOfFieldsV1 is like endOfBlock, for the fieldsV1 of a managedFields entry. These blocks are most of
// a typical dump and often repeat, so recent ones are recognized without scanning them.
func (s *Scanner) endOfFieldsV1(keyEnd, keyColumn int) (to int, ok bool) {
	line := keyEnd - len(fieldsV1Key) - keyColumn
	for _, text := range s.recentFieldsV1 {
		to = line + len(text)
		if len(text) > 0 && bytes.HasPrefix(s.data[line:], text) && s.isOutsideBlock(to, s.skipSpaces(to), keyColumn) {
			return to, true
		}
	}
	if to, ok = s.endOfBlock(keyEnd, keyColumn); ok && s.data[to-1] == '\n' {
		s.recentFieldsV1[s.oldestFieldsV1] = append(s.recentFieldsV1[s.oldestFieldsV1][:0], s.data[line:to]...)
		s.oldestFieldsV1 = (s.oldestFieldsV1 + 1) % len(s.recentFieldsV1)
	}
	return to, ok
}

// isOutsideBlock reports whether a line no longer belongs to the key at keyColumn.
func (s *Scanner) isOutsideBlock(lineStart, contentStart, keyColumn int) bool {
	if contentStart == len(s.data) {
		return true
	}
	column := contentStart - lineStart
	if column > keyColumn || s.data[contentStart] == '\n' {
		return false
	}
	isListItemOfKey := column == keyColumn && s.isDash(contentStart)
	return !isListItemOfKey
}

// skipBalancedLine returns the start of the next line, and whether every quote and bracket of this line
// closes on it.
func (s *Scanner) skipBalancedLine(i int) (next int, ok bool) {
	doubleQuotes, singleQuotes, braces, brackets := 0, 0, 0, 0
	for ; i < len(s.data) && s.data[i] != '\n'; i++ {
		if byteClass[s.data[i]] == ordinaryByte {
			continue
		}
		switch s.data[i] {
		case '"':
			doubleQuotes++
			if s.data[i-1] == '\\' {
				return i, false
			}
		case '\'':
			singleQuotes++
		case '{':
			braces++
		case '}':
			braces--
		case '[':
			brackets++
		case ']':
			brackets--
		}
	}
	return min(i+1, len(s.data)), doubleQuotes%2 == 0 && singleQuotes%2 == 0 && braces == 0 && brackets == 0
}

// QuotesCloseOnTheirLines reports whether no quoted scalar spans lines. A quote in a comment or a block
// scalar can make it return false.
func QuotesCloseOnTheirLines(text []byte) bool {
	return linesWithQuoteAreBalanced(text, '"') && linesWithQuoteAreBalanced(text, '\'')
}

func hasBalancedQuotes(line []byte) bool {
	return bytes.Count(line, []byte{'"'})%2 == 0 && bytes.Count(line, []byte{'\''})%2 == 0 && !bytes.Contains(line, []byte(`\"`))
}

func linesWithQuoteAreBalanced(text []byte, quote byte) bool {
	for at := 0; ; {
		i := bytes.IndexByte(text[at:], quote)
		if i < 0 {
			return true
		}
		at += i
		end := len(text)
		if n := bytes.IndexByte(text[at:], '\n'); n >= 0 {
			end = at + n
		}
		if !hasBalancedQuotes(text[bytes.LastIndexByte(text[:at], '\n')+1 : end]) {
			return false
		}
		at = end
	}
}

// dropEntry skips a key and its block, and removes both from the stored text.
func (s *Scanner) dropEntry(lineStart, keyEnd, col int) bool {
	to, ok := s.endOfBlock(keyEnd, col)
	if !ok {
		return false
	}
	s.cuts = append(s.cuts, cut{from: lineStart, to: to, ignoresColumns: true})
	s.pos = to
	return s.nextContentLine()
}

// maxCacheEntries limits the caches of shared maps and of node lists.
const maxCacheEntries = 10_000

// scanSharedMap stores a fieldsV1 block as a separate tree, which all documents with the same block
// share.
func (s *Scanner) scanSharedMap(keyEnd, col int) bool {
	from := keyEnd + 1
	to, ok := s.endOfFieldsV1(keyEnd, col)
	if !ok || s.data[to-1] != '\n' || byteClass[s.data[s.skipSpaces(from)]] != ordinaryByte {
		return false
	}

	shared := s.sharedMapsByText[string(s.data[from:to])]
	if shared == nil {
		if shared, ok = new(Scanner).Scan(s.data[from:to], Options{Line: 1, Depth: s.options.Depth}); !ok {
			return false
		}
		if s.sharedMapsByText == nil || len(s.sharedMapsByText) > maxCacheEntries {
			s.sharedMapsByText = map[string]*Tree{}
		}
		s.sharedMapsByText[string(s.data[from:to])] = shared
	}

	at := s.skipSpaces(from)
	s.Scalar(at, len(s.sharedMaps), 0) // a stand-in node, whose length is the index in sharedMaps
	s.nodes[len(s.nodes)-1].kind = sharedMap
	s.sharedMaps = append(s.sharedMaps, shared)
	s.cuts = append(s.cuts, cut{from: at + 1, to: to - 1, ignoresColumns: true})
	s.pos = to
	return s.nextContentLine()
}

// Unfold returns the separate tree of a shared map, linked to t for its positions, or nil for other
// nodes.
func (t *Tree) Unfold(i int) *Tree {
	if t.nodes[i].kind != sharedMap {
		return nil
	}
	out := *t.extra.sharedMaps[t.nodes[i].length]
	x := extra{}
	if out.extra != nil {
		x = *out.extra
	}
	x.parent = t
	x.nodeInParent = i
	out.extra = &x
	return &out
}
