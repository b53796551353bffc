package mask

import (
	"regexp"
	"strings"
)

// valueAt returns the value that begins at an offset. The span is empty if there is none.
func valueAt(text string, at int) (value span, quoted bool) {
	if strings.HasPrefix(text[at:], "[") { // Go prints a header as map[X-Auth-Token:[x]].
		at++
	}
	if groups := quotedValue.FindStringSubmatchIndex(text[at:]); groups != nil {
		for i := 2; i < len(groups); i += 2 { // one group for each kind of quote
			if groups[i] >= 0 {
				return span{at + groups[i], at + groups[i+1]}, true
			}
		}
	}

	// These begin a structure or a placeholder, such as "(changed)" and "<nil>".
	if at == len(text) || strings.ContainsRune(`()<>{}[]&,;`, rune(text[at])) {
		return span{at, at}, false
	}
	return span{at, endOfUnquoted(text[:min(len(text), at+maxUnquotedLength)], at)}, false
}

var (
	// quotedValue may have escaped quotes, or be cut off.
	quotedValue = regexp.MustCompile(`^(?:\\+"((?:[^"\\]|\\+[^"\\])*)|"((?:[^"\\]|\\.)*)|'([^']*))`)
	// endOfValue follows a value without quotes. Punctuation is a part of a password, unless the
	// text ends there or the next name follows.
	endOfValue = regexp.MustCompile(`[\s\x60]|\\+["'nrtu]|["'](?:\W|$)|[&,;]+(?:[\s"'\\]|$|(?:amp;)?[\w.-]+[=:])|[}\]]+(?:\W|$)|$`)
)

// maxUnquotedLength bounds the search for a value's end, which is repeated for each name within it.
const maxUnquotedLength = 256

func endOfUnquoted(text string, at int) int { return at + endOfValue.FindStringIndex(text[at:])[0] }

// extendTruncatedValue finds the real end of a value at which valueAt stopped after maxUnquotedLength.
func extendTruncatedValue(text string, value span) span {
	if value.end-value.start == maxUnquotedLength {
		value.end = endOfUnquoted(text, value.end)
	}
	return value
}
