package module

// nestingLimit bounds brackets in brackets; the parsers recurse on them.
const nestingLimit = 2000

// TooDeep reports text with more nested brackets, or operators in a row, than a
// parser can take. Brackets in strings and comments count, which only matters
// where they do not close.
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
