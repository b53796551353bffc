package tree

import "bytes"

// under is where the text ends that belongs to a key, which ends at a byte, and stands
// on the lines after it. Every quote and bracket of it closes on its line.
func (s *Scanner) under(after, col int) (to int, ok bool) {
	if after >= len(s.data) || s.data[after] != '\n' {
		return 0, false
	}
	for to, ok = after+1, true; ok; {
		line, i := to, s.spaces(to)
		if s.ends(line, i, col) {
			break
		}
		if to, ok = s.closedLine(i); ok && string(s.data[i:to]) == fieldsKey+"\n" {
			to, ok = s.owned(to-1, i-line)
		}
	}
	return to, ok && to > after+1
}

const fieldsKey = "fieldsV1:"

// owned is under for the fields that a controller owns. They are the larger part of
// many documents, and alike in most: what was seen is not read again.
func (s *Scanner) owned(after, col int) (to int, ok bool) {
	line := after - len(fieldsKey) - col
	for _, text := range s.seen {
		to = line + len(text)
		if len(text) > 0 && bytes.HasPrefix(s.data[line:], text) && s.ends(to, s.spaces(to), col) {
			return to, true
		}
	}
	if to, ok = s.under(after, col); ok && s.data[to-1] == '\n' {
		s.seen[s.oldest] = append(s.seen[s.oldest][:0], s.data[line:to]...)
		s.oldest = (s.oldest + 1) % len(s.seen)
	}
	return to, ok
}

// ends reports whether a line, with its content at a byte, belongs to no key at the
// column.
func (s *Scanner) ends(line, i, col int) bool {
	return i == len(s.data) || i-line <= col && s.data[i] != '\n' && !(i-line == col && s.dash(i))
}

// closedLine returns where the next line begins, and whether every quote and bracket
// of this one closes on it.
func (s *Scanner) closedLine(i int) (next int, ok bool) {
	double, single, braces, brackets := 0, 0, 0, 0
	for ; i < len(s.data) && s.data[i] != '\n'; i++ {
		if class[s.data[i]] == word {
			continue
		}
		switch s.data[i] {
		case '"':
			if double++; s.data[i-1] == '\\' {
				return i, false
			}
		case '\'':
			single++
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
	return min(i+1, len(s.data)), double%2 == 0 && single%2 == 0 && braces == 0 && brackets == 0
}

// Closed reports whether every quote closes on its line. One in a comment or
// a text can make it say no.
func Closed(text []byte) bool {
	return closedWhere(text, '"') && closedWhere(text, '\'')
}

func quotesClose(line []byte) bool {
	return bytes.Count(line, []byte{'"'})%2 == 0 && bytes.Count(line, []byte{'\''})%2 == 0 && !bytes.Contains(line, []byte(`\"`))
}

// closedWhere looks at the lines that have a byte.
func closedWhere(text []byte, mark byte) bool {
	for at := 0; ; {
		i := bytes.IndexByte(text[at:], mark)
		if i < 0 {
			return true
		}
		at += i
		end := len(text)
		if n := bytes.IndexByte(text[at:], '\n'); n >= 0 {
			end = at + n
		}
		if !quotesClose(text[bytes.LastIndexByte(text[:at], '\n')+1 : end]) {
			return false
		}
		at = end
	}
}

// leaveOut steps over a key with what belongs to it.
func (s *Scanner) leaveOut(line, after, col int) bool {
	to, ok := s.under(after, col)
	if !ok {
		return false
	}
	s.cuts = append(s.cuts, cut{line, to, true})
	s.pos = to
	return s.next()
}

// maxShared bounds the maps that are remembered: fields that controllers own
// are the same in most objects of a kind.
const maxShared = 10_000

// fold keeps the map below a key as a tree that documents share.
func (s *Scanner) fold(after, col int) bool {
	from := after + 1
	to, ok := s.owned(after, col)
	if !ok || s.data[to-1] != '\n' || class[s.data[s.spaces(from)]] != word {
		return false
	}
	shared := s.shared[string(s.data[from:to])]
	if shared == nil {
		if shared, ok = new(Scanner).Scan(s.data[from:to], Options{Line: 1, Depth: s.o.Depth}); !ok {
			return false
		}
		if s.shared == nil || len(s.shared) > maxShared {
			s.shared = map[string]*Tree{}
		}
		s.shared[string(s.data[from:to])] = shared
	}
	at := s.spaces(from)
	s.Scalar(at, len(s.trees), 0)
	s.nodes[len(s.nodes)-1].kind = folded
	s.trees = append(s.trees, shared)
	s.cuts = append(s.cuts, cut{at + 1, to - 1, true})
	s.pos = to
	return s.next()
}

// Unfold returns the tree of a folded map, whose root is the map; nil for other
// places.
func (t *Tree) Unfold(i int) *Tree {
	if t.nodes[i].kind != folded {
		return nil
	}
	out := *t.extra.trees[t.nodes[i].length]
	x := extra{}
	if out.extra != nil {
		x = *out.extra
	}
	x.parent, x.place = t, i
	out.extra = &x
	return &out
}
