package tree

import "bytes"

// endOfBlock finds the end of the block below a key by its indentation alone, so that managedFields can
// be skipped without parsing them. keyEnd is the offset after the key's colon.
//
//	managedFields:       the key
//	- manager: kubectl   inside: a list may be in the column of its key
//	  operation: Apply   inside
//	name: web            outside: the result is the start of this line
//
// ok is false if there is no block, or if a quote or bracket in it does not close on its own line, since
// indentation then proves nothing.
func (s *Scanner) endOfBlock(keyEnd, keyColumn int) (end int, ok bool) {
	if keyEnd >= len(s.data) || s.data[keyEnd] != '\n' {
		return 0, false
	}

	firstLine := keyEnd + 1
	lineStart := firstLine
	for {
		contentStart := s.skipSpaces(lineStart)
		if s.isOutsideBlock(lineStart, contentStart, keyColumn) {
			return lineStart, lineStart > firstLine
		}

		nextLine, ok := s.skipBalancedLine(contentStart)
		if ok && string(s.data[contentStart:nextLine]) == fieldsV1Key+"\n" {
			nextLine, ok = s.endOfFieldsV1(nextLine-len("\n"), contentStart-lineStart)
		}
		if !ok {
			return nextLine, false
		}
		lineStart = nextLine
	}
}

const fieldsV1Key = "fieldsV1:"

// endOfFieldsV1 is like endOfBlock, for the fieldsV1 of a managedFields entry. These blocks are most of
// a typical dump and often repeat, so comparing with the recent ones is faster than reading each line.
func (s *Scanner) endOfFieldsV1(keyEnd, keyColumn int) (end int, ok bool) {
	keyLine := keyEnd - len(fieldsV1Key) - keyColumn
	for _, recent := range s.recentFieldsV1 {
		end = keyLine + len(recent)
		beginsAlike := len(recent) > 0 && bytes.HasPrefix(s.data[keyLine:], recent)
		if beginsAlike && s.isOutsideBlock(end, s.skipSpaces(end), keyColumn) {
			return end, true
		}
	}

	end, ok = s.endOfBlock(keyEnd, keyColumn)
	if ok && s.data[end-1] == '\n' {
		s.rememberFieldsV1(s.data[keyLine:end])
	}
	return end, ok
}

// rememberFieldsV1 overwrites the oldest entry of a ring buffer.
func (s *Scanner) rememberFieldsV1(block []byte) {
	s.recentFieldsV1[s.oldestFieldsV1] = append(s.recentFieldsV1[s.oldestFieldsV1][:0], block...)
	s.oldestFieldsV1 = (s.oldestFieldsV1 + 1) % len(s.recentFieldsV1)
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
