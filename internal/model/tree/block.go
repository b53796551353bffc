package tree

// scanBlock adds the nodes of the indented map or list that begins at s.pos.
//
// The scan methods of this file leave s.pos and s.col at the first content after what they read, so the
// caller sees from the column whether its own block goes on. They return false for anything unusual, and
// the document is then given to the full YAML parser.
func (s *Scanner) scanBlock(at location) bool {
	s.depth++
	if s.depth > s.options.Depth {
		return false
	}
	var ok bool
	if s.isDash(s.pos) {
		ok = s.scanList(s.col, at)
	} else {
		ok = s.scanMap(s.col, at)
	}
	s.depth--
	return ok
}

// location says which part of an object is being read, so that managedFields can be recognized.
type location uint8

const (
	elsewhere location = iota
	atRoot
	inMetadata
	inManagedFields
)

func locationBelow(at location, key []byte) location {
	switch {
	case at == atRoot && string(key) == "metadata":
		return inMetadata
	case at == inMetadata && string(key) == "managedFields":
		return inManagedFields
	}
	return elsewhere
}

// scanMap reads the entries whose keys are at column col. The content after them must be further left.
func (s *Scanner) scanMap(col int, at location) bool {
	mapNode := s.Open(Map, s.pos, plainStyle)
	for s.col == col {
		lineStart := s.pos - col
		keyEnd, ok := s.scanKey(s.pos)
		if !ok || !s.lastKeyIsUnique(mapNode) {
			return false
		}

		// managedFields are most of a dump, so they are dropped, or their repeated blocks stored once.
		switch key := s.keyText(len(s.nodes)-1, s.data); {
		case at == inMetadata && string(key) == "managedFields" && !s.keepsManagedFields():
			ok = s.dropManagedFields(mapNode, lineStart, keyEnd, col)
		case at == inManagedFields && string(key) == "fieldsV1":
			ok = s.scanSharedMap(keyEnd, col)
		default:
			ok = s.scanValue(keyEnd, col, locationBelow(at, key))
		}
		if !ok {
			return false
		}
	}
	s.Close(mapNode)
	return s.col < col
}

// scanList reads the items whose dashes are at column col. The next key of the enclosing map may follow
// in the same column.
func (s *Scanner) scanList(col int, at location) bool {
	if at == inMetadata {
		at = elsewhere // An object's metadata is never a list.
	}
	listNode := s.Open(List, s.pos, plainStyle)
	for s.col == col && s.isDash(s.pos) {
		i := s.skipSpaces(s.pos + 1)
		if !s.isSpaceOrEnd(i) && s.startsCollection(i) {
			// In "- name: x", the item is a block that begins after the dash.
			s.col += i - s.pos
			s.pos = i
			if !s.scanBlock(at) {
				return false
			}
			continue
		}
		if !s.scanValue(s.pos+1, col, at) {
			return false
		}
	}
	s.Close(listNode)
	return s.col <= col
}

// startsCollection reports whether a map or list begins after the dash of an item.
func (s *Scanner) startsCollection(i int) bool {
	if s.isDash(i) {
		return true
	}
	n := len(s.nodes)
	_, ok := s.scanKey(i)
	s.nodes = s.nodes[:n] // this only looks ahead, so discard the key
	return ok
}

// scanValue reads what follows a key or dash: a value on the same line, a block below, or null.
func (s *Scanner) scanValue(after, col int, at location) bool {
	i := s.skipSpaces(after)
	if i < len(s.data) && s.data[i] != '\n' && s.data[i] != '#' {
		return s.scanInlineValue(i, col)
	}
	followsDash := s.data[after-1] == '-'
	if !s.endLine(i) {
		return false
	}
	// The dashes of a list may be in the same column as its key.
	isUnindentedList := s.col == col && !followsDash && s.isDash(s.pos)
	if s.col > col || isUnindentedList {
		return s.scanBlock(at)
	}
	s.Scalar(after, 0, plainStyle) // an empty scalar, which is null
	return true
}

// scanInlineValue reads a value that begins on the line of its key. A line that is indented further
// continues the value.
func (s *Scanner) scanInlineValue(i, col int) bool {
	end, ok := 0, false
	switch b := s.data[i]; {
	case b == '|':
		return s.scanLiteral(i, col)
	case b == '"' || b == '\'':
		if end, ok = s.scanQuoted(i); !ok {
			end, ok = s.scanWrappedQuoted(i, col)
		} else if s.lastNode().isDecoded() {
			// The value had escapes and was stored apart, so the text between the quotes need not be kept.
			s.cuts = append(s.cuts, cut{from: i + 1, to: end - 1, ignoresColumns: true})
		}
	case b == '{' || b == '[':
		end, ok = s.scanFlowCollection(i)
	case s.startsPlainScalar(i):
		end, ok = s.scanPlain(i, col)
	}
	return ok && s.endLine(end) && s.col <= col
}
