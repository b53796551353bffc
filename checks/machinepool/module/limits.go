package module

// nestingLimit bounds brackets in brackets; the parsers recurse on them.
const nestingLimit = 2000

// TooDeep reports whether source has so many nested brackets, or operators on one line, that parsing it
// could overflow the stack. Brackets in strings and comments count too, which matters only if they are
// not closed.
func TooDeep(source []byte) bool {
	depth, operators := 0, 0
	for _, c := range source {
		switch c {
		case '(', '[', '{':
			depth++
		case ')', ']', '}':
			depth = max(depth-1, 0)
		}
		switch c {
		case '!', '-', '?':
			operators++
		case '\n':
			operators = 0
		}
		if depth > nestingLimit || operators > nestingLimit {
			return true
		}
	}
	return false
}
