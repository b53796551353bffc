package tree

import "bytes"

// maxKeys is how many keys a scanned map may have, since each is compared with all before it.
const maxKeys = 1000

// maxKeyLength stays below the 1,024 characters that YAML allows for an ordinary key.
const maxKeyLength = 1000

// scanKey reads a key and its colon, and returns the offset after them.
func (s *Scanner) scanKey(start int) (after int, ok bool) {
	if b := s.data[start]; b == '"' || b == '\'' {
		return s.scanQuotedKey(start)
	}

	// An unquoted key ends at the first colon before a space or a line end. The merge key "<<",
	// comments, tabs and non-ASCII characters are left to the YAML parser.
	if b := s.data[start]; byteClass[b] != ordinaryByte && (b != '-' || s.isSpaceOrEnd(start+1)) {
		return 0, false
	}
	for i := start; i < len(s.data) && i < start+maxKeyLength; i++ {
		b := s.data[i]
		switch {
		case byteClass[b] == ordinaryByte: // part of the key
		case b == ':':
			if s.isSpaceOrEnd(i + 1) {
				s.Scalar(start, i-start, 0)
				return i + 1, s.data[i-1] != ' ' && string(s.data[start:i]) != "<<"
			}
		case byteClass[b] != indicatorByte, b == '#' && s.data[i-1] == ' ', b == '\t':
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
	if colonFollows := end < len(s.data) && s.data[end] == ':' && s.isSpaceOrEnd(end+1); !colonFollows {
		return 0, false
	}
	return end + 1, true
}

// Fresh reports whether the key that was added last is unique in its map. It also returns false if the
// map has more than maxKeys.
func (b *Builder) Fresh(mapNode int, data []byte) bool {
	last := len(b.nodes) - 1
	text := b.keyText(last, data)
	n := 0
	// Node k is a key, and k+1 its value. The next key follows the subtree of that value.
	for k := mapNode + 1; k < last; k += 1 + int(b.nodes[k+1].size) {
		n++
		if n > maxKeys || bytes.Equal(b.keyText(k, data), text) {
			return false
		}
	}
	return true
}

func (b *Builder) keyText(index int, data []byte) []byte {
	n := &b.nodes[index]
	from := n.at
	switch {
	case n.isDecoded():
		return []byte(b.decodedTexts[n.length])
	case n.style&(Single|Double) != 0:
		from++
	}
	return data[from : from+n.length]
}
