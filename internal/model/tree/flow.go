package tree

// scanFlowCollection reads a map in braces, or a list in brackets, that ends on its line. Like all scan
// methods, it returns false for anything unusual, which the YAML parser then handles.
func (s *Scanner) scanFlowCollection(start int) (end int, ok bool) {
	s.depth++
	if s.depth > s.options.Depth {
		return 0, false
	}

	kind, closingBracket := Map, byte('}')
	if s.data[start] == '[' {
		kind, closingBracket = List, ']'
	}

	self := s.Open(kind, start, Flow)
	i := s.skipSpaces(start + 1)
	for more := i < len(s.data) && s.data[i] != closingBracket; more; {
		if kind == Map {
			if i, ok = s.scanFlowKey(i, self); !ok {
				return 0, false
			}
		}
		if i, ok = s.scanFlowValue(i); !ok {
			return 0, false
		}
		i = s.skipSpaces(i)
		more = i < len(s.data) && s.data[i] == ','
		if more {
			i = s.skipSpaces(i + 1)
		}
	}
	s.Close(self)
	s.depth--
	return i + 1, i < len(s.data) && s.data[i] == closingBracket
}

func (s *Scanner) skipSpaces(i int) int {
	for i < len(s.data) && s.data[i] == ' ' {
		i++
	}
	return i
}

// scanFlowKey reads a key, and returns the offset of its value.
func (s *Scanner) scanFlowKey(i, mapNode int) (next int, ok bool) {
	if i >= len(s.data) || s.data[i] == '{' || s.data[i] == '[' {
		return 0, false
	}
	start := i
	i, ok = s.scanFlowValue(i)
	if !ok || !s.Fresh(mapNode, s.data) || i-start > maxKeyLength || string(s.data[start:i]) == "<<" { // Fresh: no duplicate
		return 0, false
	}
	if i+1 >= len(s.data) || s.data[i] != ':' || s.data[i+1] != ' ' {
		return 0, false
	}
	return s.skipSpaces(i + 1), true
}

func (s *Scanner) scanFlowValue(i int) (end int, ok bool) {
	if i >= len(s.data) {
		return 0, false
	}
	switch b := s.data[i]; {
	case b == '{' || b == '[':
		return s.scanFlowCollection(i)
	case b == '"' || b == '\'':
		return s.scanQuoted(i)
	case byteClass[b] == ordinaryByte || b == '-' && i+1 < len(s.data) && byteClass[s.data[i+1]] == ordinaryByte:
		return s.scanFlowPlain(i)
	}
	return 0, false
}

// scanFlowPlain reads an unquoted scalar of ordinary characters. A space or colon belongs to it only
// before such a character.
func (s *Scanner) scanFlowPlain(start int) (end int, ok bool) {
	i := start
	for i < len(s.data) {
		b := s.data[i]
		wordFollows := i+1 < len(s.data) && byteClass[s.data[i+1]] == ordinaryByte
		if byteClass[b] != ordinaryByte && b != '-' && b != '@' && b != '%' && !(wordFollows && (b == ' ' || b == ':')) {
			break
		}
		i++
	}
	s.Scalar(start, i-start, 0)
	return i, true
}
