package tree

// scanFlowCollection adds the nodes of a collection on one line, such as {a: 1} or [x, y], and returns
// the offset after it. The scanner is only a fast path: ok is false for anything unusual, and the caller
// then gives the whole document to the YAML parser.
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
	if !ok || !s.lastKeyIsUnique(mapNode) || i-start > maxKeyLength || string(s.data[start:i]) == mergeKey {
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
	case s.isOrdinaryAt(i), b == '-' && s.isOrdinaryAt(i+1):
		return s.scanFlowPlain(i)
	}
	return 0, false
}

// scanFlowPlain reads an unquoted scalar.
func (s *Scanner) scanFlowPlain(start int) (end int, ok bool) {
	end = start
	for end < len(s.data) && s.continuesFlowPlain(end) {
		end++
	}
	s.Scalar(start, end-start, plainStyle)
	return end, true
}

func (s *Scanner) continuesFlowPlain(i int) bool {
	switch s.data[i] {
	case '-', '@', '%': // These are special only at the start of a scalar.
		return true
	case ' ', ':': // These are a part of "two words" and "pause:3.10", but not of "key: ".
		return s.isOrdinaryAt(i + 1)
	}
	return byteClass[s.data[i]] == ordinaryByte
}

// isOrdinaryAt reports whether there is a byte at i that has no special meaning in YAML.
func (s *Scanner) isOrdinaryAt(i int) bool {
	return i < len(s.data) && byteClass[s.data[i]] == ordinaryByte
}
