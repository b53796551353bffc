package tree

import "bytes"

// maxKeys is how many keys a scanned map may have, since each is compared with all before it.
const maxKeys = 1000

// maxKeyLength stays below the 1,024 characters that YAML allows for an ordinary key.
const maxKeyLength = 1000

// mergeKey includes the entries of another map.
const mergeKey = "<<"

// scanKey adds the node of a key, and returns the offset after its colon. The scanner is only a fast
// path: ok is false for anything unusual, and the caller then gives the document to the YAML parser.
func (s *Scanner) scanKey(start int) (after int, ok bool) {
	if b := s.data[start]; b == '"' || b == '\'' {
		return s.scanQuotedKey(start)
	}
	if !s.startsPlainScalar(start) {
		return 0, false
	}

	// An unquoted key ends at the first colon before a space or a line end.
	for i := start; i < len(s.data) && i < start+maxKeyLength; i++ {
		switch b := s.data[i]; {
		case byteClass[b] == ordinaryByte:
			continue
		case b == ':' && s.isSpaceOrEnd(i+1):
			s.Scalar(start, i-start, plainStyle)
			hasTrailingSpace := s.data[i-1] == ' '
			return i + 1, !hasTrailingSpace && string(s.data[start:i]) != mergeKey
		case byteClass[b] == controlByte, byteClass[b] == nonASCIIByte, b == '\t', s.startsTrailingComment(i):
			return 0, false
		}
	}
	return 0, false
}

func (s *Scanner) scanQuotedKey(start int) (after int, ok bool) {
	end, ok := s.scanQuoted(start)
	if !ok || end-start > maxKeyLength {
		return 0, false
	}
	if end >= len(s.data) || s.data[end] != ':' || !s.isSpaceOrEnd(end+1) { // No colon follows.
		return 0, false
	}
	return end + 1, true
}

func (s *Scanner) lastKeyIsUnique(mapNode int) bool { return s.Fresh(mapNode, s.data) }

// Fresh reports whether the key that was added last is unique in its map. It also returns false if the
// map has more than maxKeys.
func (b *Builder) Fresh(mapNode int, data []byte) bool {
	last := len(b.nodes) - 1
	text := b.keyText(last, data)
	n := 0
	// Node k is a key, and k+1 its value. The next key follows the subtree of that value.
	for k := mapNode + 1; k < last; k += 1 + int(b.nodes[k+1].subtreeSize) {
		n++
		if n > maxKeys || bytes.Equal(b.keyText(k, data), text) {
			return false
		}
	}
	return true
}

// keyText returns the value of a node on one line, without its quotes. data is the text being scanned.
func (b *Builder) keyText(index int, data []byte) []byte {
	n := &b.nodes[index]
	from := n.offset
	switch {
	case n.isDecoded(): // It has escapes, so its value was stored apart.
		return []byte(b.decodedTexts[n.decodedIndex()])
	case n.style&(Single|Double) != 0:
		from++
	}
	return data[from : from+n.length]
}
