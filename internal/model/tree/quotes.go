package tree

import "bytes"

// QuotesCloseOnTheirLines reports whether no quoted scalar spans lines. A quote in a comment or a block
// scalar can make it return false.
func QuotesCloseOnTheirLines(text []byte) bool {
	return linesWithQuoteAreBalanced(text, '"') && linesWithQuoteAreBalanced(text, '\'')
}

func linesWithQuoteAreBalanced(text []byte, quote byte) bool {
	for at := 0; ; {
		i := bytes.IndexByte(text[at:], quote)
		if i < 0 {
			return true
		}
		at += i
		end := len(text)
		if n := bytes.IndexByte(text[at:], '\n'); n >= 0 {
			end = at + n
		}
		if !hasBalancedQuotes(text[bytes.LastIndexByte(text[:at], '\n')+1 : end]) {
			return false
		}
		at = end
	}
}

func hasBalancedQuotes(line []byte) bool {
	return bytes.Count(line, []byte{'"'})%2 == 0 && bytes.Count(line, []byte{'\''})%2 == 0 && !bytes.Contains(line, []byte(`\"`))
}
