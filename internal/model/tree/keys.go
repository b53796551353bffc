package tree

import "bytes"

// maxKeys is how many keys a map may have: each is compared with all before it.
const maxKeys = 1000

// key reads a key with its colon and returns what is behind.
func (s *Scanner) key(start int) (after int, ok bool) {
	if b := s.data[start]; b == '"' || b == '\'' {
		end, ok := s.quote(start)
		if !ok || end >= len(s.data) || s.data[end] != ':' || !s.blank(end+1) || end-start > 1000 {
			return 0, false
		}
		return end + 1, true
	}
	if b := s.data[start]; class[b] != word && (b != '-' || s.blank(start+1)) {
		return 0, false
	}
	for i := start; i < len(s.data) && i < start+1000; i++ {
		b := s.data[i]
		switch {
		case class[b] == word:
		case b == ':':
			if s.blank(i + 1) {
				s.Scalar(start, i-start, 0)
				return i + 1, s.data[i-1] != ' ' && string(s.data[start:i]) != "<<"
			}
		case class[b] != sign, b == '#' && s.data[i-1] == ' ', b == '\t':
			return 0, false
		}
	}
	return 0, false
}

// Fresh reports whether the last key of a map that is open is new in it. It says
// no too where there are too many to compare.
func (b *Builder) Fresh(of int, data []byte) bool {
	last := len(b.nodes) - 1
	text := b.read(last, data)
	n := 0
	for k := of + 1; k < last; k += 1 + int(b.nodes[k+1].size) {
		if n++; n > maxKeys || bytes.Equal(b.read(k, data), text) {
			return false
		}
	}
	return true
}

// read is the text of a key.
func (b *Builder) read(place int, data []byte) []byte {
	n := &b.nodes[place]
	from := n.at
	switch {
	case n.style&aside != 0:
		return []byte(b.texts[n.length])
	case n.style&(Single|Double) != 0:
		from++
	}
	return data[from : from+n.length]
}
