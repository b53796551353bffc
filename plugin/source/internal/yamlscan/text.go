package yamlscan

import "bytes"

// isMarker reports whether a line is a document marker: "---" or "...", as mark says.
func isMarker(line []byte, mark byte) bool {
	if len(line) < 3 || line[0] != mark || line[1] != mark || line[2] != mark {
		return false
	}
	return len(line) == 3 || line[3] == ' ' || line[3] == '\t' || line[3] == '\n' || line[3] == '\r'
}

// isBlank reports whether a line has only spaces or a comment. An incomplete line of spaces does not
// count.
func isBlank(line []byte) bool {
	text := bytes.TrimLeft(line, " \t\r\n")
	if len(text) == 0 {
		return endsWithNewline(line)
	}
	return text[0] == '#'
}

func endsWithNewline(line []byte) bool { return len(line) > 0 && line[len(line)-1] == '\n' }

func lastNonSpaceByte(text []byte) byte {
	for i := len(text) - 1; i >= 0; i-- {
		if b := text[i]; b != ' ' && b != '\t' && b != '\r' && b != '\n' {
			return b
		}
	}
	return 0
}

// indentation counts the leading spaces of a line. It returns -1 for a blank line or a comment.
func indentation(line []byte) int {
	for i, b := range line {
		switch b {
		case ' ':
		case '#', '\n', '\r':
			return -1
		default:
			return i
		}
	}
	return -1
}

func isDigit(b byte) bool { return '0' <= b && b <= '9' }

func isLetter(b byte) bool { return 'a' <= b|0x20 && b|0x20 <= 'z' }

func startsWithKeyByte(text []byte) bool {
	return len(text) > 0 && (isLetter(text[0]) || isDigit(text[0]) || text[0] == '_' || text[0] == '-' || text[0] == '.' || text[0] == '/')
}

// isWord reports whether a value is made of the characters of versions and
// kinds only, and begins with a letter.
func isWord(value []byte) bool {
	if len(value) == 0 || !isLetter(value[0]) {
		return false
	}
	for i := range value {
		if !startsWithKeyByte(value[i:]) {
			return false
		}
	}
	return true
}

// looksLikeJSON reports whether a document begins with "{" or "[". Flow-style YAML does too, and is
// tried if JSON fails.
func looksLikeJSON(data []byte) bool {
	data = bytes.TrimLeft(data, " \t\r\n")
	return len(data) > 0 && (data[0] == '{' || data[0] == '[')
}
