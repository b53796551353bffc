package tree

import "bytes"

// Options say how to scan a text.
type Options struct {
	// Line of the text's first byte in its file, 0 if it is in none.
	Line int
	// Begin is where the root begins on the first line: after the dash where
	// the text is an item of a list.
	Begin int
	// Depth is how deep maps and lists may be nested.
	Depth int
	// Managers says of which kinds metadata.managedFields are kept; what they
	// manage stays folded. Without the function all are.
	Managers func(kind string) bool
	// Excess says what is left out, as for Trim; without it nothing is.
	Excess Excess
}

// Scanner reads the plain block style that kubectl, kustomize and helm print:
// keys and values on lines of their own, text between quotes on one line,
// literal blocks, short maps and lists in braces. It has no opinion about
// anything else, errors included: the YAML parser has. It can be used for one
// text after the other.
type Scanner struct {
	data []byte
	o    Options
	// pos is the next content and col the spaces before it, -1 at the end.
	pos, col int

	Builder
	// depth counts the maps and lists around.
	depth int
	// shared holds maps that many documents have, by their text.
	shared map[string]*Tree
	// seen are texts below fieldsV1, the oldest of which is replaced next.
	seen   [16][]byte
	oldest int
}

// NewScanner makes a scanner for many texts, most of them short.
func NewScanner() *Scanner { return &Scanner{Builder: Builder{room: new(room)}} }

// Scan returns the tree of a text, or false if it is not plainly one map in
// that style. The text may be reused afterwards.
func (s *Scanner) Scan(data []byte, o Options) (*Tree, bool) {
	s.Reset()
	*s = Scanner{data: data, o: o, Builder: s.Builder, shared: s.shared, seen: s.seen, oldest: s.oldest}
	if len(data) >= 1<<31 {
		return nil, false
	}
	if s.pos = o.Begin; o.Begin > 0 {
		s.col = o.Begin
	} else if !s.next() {
		return nil, false
	}
	if s.col < 0 || s.dash(s.pos) || !s.block(root) || s.col >= 0 {
		return nil, false
	}
	return s.Tree(data, o.Line, o.Excess), true
}

// next goes to the next line with content, from the start of a line.
func (s *Scanner) next() bool {
	for i := s.pos; i < len(s.data); {
		start := i
		for i < len(s.data) && s.data[i] == ' ' {
			i++
		}
		switch {
		case i == len(s.data):
		case s.data[i] == '\n':
			i++
		case s.data[i] == '#':
			var ok bool
			if i, ok = s.comment(i); !ok {
				return false
			}
		default:
			s.pos, s.col = i, i-start
			return class[s.data[i]] != odd && s.data[i] != '\t' && (s.col > 0 || !marker(s.data[i:]))
		}
	}
	s.pos, s.col = len(s.data), -1
	return true
}

// marker reports whether a line begins as those between documents do.
func marker(line []byte) bool {
	return len(line) > 2 && (line[0] == '-' || line[0] == '.') && line[1] == line[0] && line[2] == line[0]
}

// comment returns the start of the next line.
func (s *Scanner) comment(i int) (int, bool) {
	end := s.lineEnd(i)
	return min(end+1, len(s.data)), printable(s.data[i:end])
}

// lineEnd is where the line break stands, or the end of the text.
func (s *Scanner) lineEnd(i int) int {
	if n := bytes.IndexByte(s.data[i:], '\n'); n >= 0 {
		return i + n
	}
	return len(s.data)
}

func (s *Scanner) blank(i int) bool { return i >= len(s.data) || s.data[i] == ' ' || s.data[i] == '\n' }

// dash reports whether an item of a list begins.
func (s *Scanner) dash(i int) bool { return s.data[i] == '-' && s.blank(i+1) }

// where says which map is read: some fields are special.
type where uint8

const (
	inside where = iota
	root
	metadata
	managers
)

// block reads the map or list that begins at the current line.
func (s *Scanner) block(at where) bool {
	if s.depth++; s.depth > s.o.Depth {
		return false
	}
	var ok bool
	if s.dash(s.pos) {
		ok = s.list(s.col, at)
	} else {
		ok = s.mapping(s.col, at)
	}
	s.depth--
	return ok
}

func (s *Scanner) mapping(col int, at where) bool {
	self := s.Open(Map, s.pos, 0)
	for s.col == col {
		start := s.pos
		after, ok := s.key(start)
		if !ok || !s.Fresh(self, s.data) {
			return false
		}
		switch name := s.read(len(s.nodes)-1, s.data); {
		case at == metadata && string(name) == "managedFields" && !s.managed():
			s.nodes = s.nodes[:len(s.nodes)-1]
			ok = s.leaveOut(start-col, after, col)
			if len(s.nodes) == self+1 {
				s.nodes[self].at = uint32(s.pos) // the map begins with what is left
			}
		case at == managers && string(name) == "fieldsV1":
			ok = s.fold(after, col)
		default:
			ok = s.value(after, col, below(at, name))
		}
		if !ok {
			return false
		}
	}
	s.Close(self)
	return s.col < col
}

// managed reports whether the field managers of the object are to be kept, also
// if its kind comes later.
func (s *Scanner) managed() bool {
	if s.o.Managers == nil {
		return true
	}
	for k := 1; s.nodes[k+1].size > 0; k += 1 + int(s.nodes[k+1].size) {
		if string(s.read(k, s.data)) == "kind" {
			return s.o.Managers(string(s.read(k+1, s.data)))
		}
	}
	return true
}

func below(at where, key []byte) where {
	switch {
	case at == root && string(key) == "metadata":
		return metadata
	case at == metadata && string(key) == "managedFields":
		return managers
	}
	return inside
}

func (s *Scanner) list(col int, at where) bool {
	if at == metadata {
		at = inside // no object has a list there
	}
	self := s.Open(List, s.pos, 0)
	for s.col == col && s.dash(s.pos) {
		i := s.pos + 1
		for i < len(s.data) && s.data[i] == ' ' {
			i++
		}
		if !s.blank(i) && s.begins(i) {
			s.col += i - s.pos
			s.pos = i
			if !s.block(at) {
				return false
			}
			continue
		}
		if !s.value(s.pos+1, col, at) {
			return false
		}
	}
	s.Close(self)
	return s.col <= col
}

// begins reports whether a map or list begins behind the dash of an item.
func (s *Scanner) begins(i int) bool {
	if s.dash(i) {
		return true
	}
	n := len(s.nodes)
	_, ok := s.key(i)
	s.nodes = s.nodes[:n]
	return ok
}

// value reads what follows a key or dash: something on the same line, a block
// below, or nothing.
func (s *Scanner) value(after, col int, at where) bool {
	i := after
	for i < len(s.data) && s.data[i] == ' ' {
		i++
	}
	if i < len(s.data) && s.data[i] != '\n' && s.data[i] != '#' {
		return s.inline(i, col)
	}
	item := s.data[after-1] == '-'
	if !s.endLine(i) {
		return false
	}
	switch {
	case s.col > col, s.col == col && !item && s.dash(s.pos):
		return s.block(at)
	}
	s.Scalar(after, 0, 0)
	return true
}

// endLine accepts spaces and a comment after a value and goes to the next line.
func (s *Scanner) endLine(i int) bool {
	start := i
	for i < len(s.data) && s.data[i] == ' ' {
		i++
	}
	switch {
	case i == len(s.data):
	case s.data[i] == '\n':
		i++
	case s.data[i] == '#' && (i > start || s.data[i-1] == ' '):
		var ok bool
		if i, ok = s.comment(i); !ok {
			return false
		}
	default:
		return false
	}
	s.pos = i
	return s.next()
}

// inline reads a value that stands on the line of its key. A line below that is
// indented more would belong to it.
func (s *Scanner) inline(i, col int) bool {
	end, ok := 0, false
	switch b := s.data[i]; {
	case b == '|':
		return s.literal(i, col)
	case b == '"' || b == '\'':
		if end, ok = s.quote(i); ok && s.nodes[len(s.nodes)-1].style&aside != 0 {
			s.cuts = append(s.cuts, cut{i + 1, end - 1, true})
		}
	case b == '{' || b == '[':
		end, ok = s.flow(i)
	case class[b] == word || b == '-' && !s.blank(i+1):
		end, ok = s.plain(i)
	}
	return ok && s.endLine(end) && s.col <= col
}
