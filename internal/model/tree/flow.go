package tree

// flow reads a map in braces, or a list in brackets, that ends on its line.
func (s *Scanner) flow(start int) (end int, ok bool) {
	if s.depth++; s.depth > s.o.Depth {
		return 0, false
	}
	kind, last := Map, byte('}')
	if s.data[start] == '[' {
		kind, last = List, ']'
	}
	self := s.Open(kind, start, Flow)
	i := s.spaces(start + 1)
	for more := i < len(s.data) && s.data[i] != last; more; {
		if kind == Map {
			if i, ok = s.flowKey(i, self); !ok {
				return 0, false
			}
		}
		if i, ok = s.flowValue(i); !ok {
			return 0, false
		}
		i = s.spaces(i)
		if more = i < len(s.data) && s.data[i] == ','; more {
			i = s.spaces(i + 1)
		}
	}
	s.Close(self)
	s.depth--
	return i + 1, i < len(s.data) && s.data[i] == last
}

func (s *Scanner) spaces(i int) int {
	for i < len(s.data) && s.data[i] == ' ' {
		i++
	}
	return i
}

// flowKey reads a key and returns where its value begins.
func (s *Scanner) flowKey(i, of int) (next int, ok bool) {
	if i >= len(s.data) || s.data[i] == '{' || s.data[i] == '[' {
		return 0, false
	}
	start := i
	if i, ok = s.flowValue(i); !ok || !s.Fresh(of, s.data) || i-start > 1000 || string(s.data[start:i]) == "<<" {
		return 0, false
	}
	if i+1 >= len(s.data) || s.data[i] != ':' || s.data[i+1] != ' ' {
		return 0, false
	}
	return s.spaces(i + 1), true
}

func (s *Scanner) flowValue(i int) (end int, ok bool) {
	if i >= len(s.data) {
		return 0, false
	}
	switch b := s.data[i]; {
	case b == '{' || b == '[':
		return s.flow(i)
	case b == '"' || b == '\'':
		return s.quote(i)
	case class[b] == word || b == '-' && i+1 < len(s.data) && class[s.data[i+1]] == word:
		return s.flowPlain(i)
	}
	return 0, false
}

// flowPlain reads words, and the few signs that mean nothing between them.
func (s *Scanner) flowPlain(start int) (end int, ok bool) {
	i := start
	for i < len(s.data) {
		b := s.data[i]
		more := i+1 < len(s.data) && class[s.data[i+1]] == word
		if class[b] != word && b != '-' && b != '@' && b != '%' && !(more && (b == ' ' || b == ':')) {
			break
		}
		i++
	}
	s.Scalar(start, i-start, 0)
	return i, true
}
