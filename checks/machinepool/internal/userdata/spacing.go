package userdata

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// CutPrefixSkippingSpace is like strings.CutPrefix, but ignores white space that was inserted into the
// prefix, as by indenting or wrapping.
func CutPrefixSkippingSpace(text, prefix string) (rest string, found bool) {
	for _, wanted := range prefix {
		at := strings.IndexFunc(text, func(r rune) bool { return r == wanted || !unicode.IsSpace(r) })
		if at < 0 {
			return "", false
		}
		got, size := utf8.DecodeRuneInString(text[at:])
		if got != wanted {
			return "", false
		}
		text = text[at+size:]
	}
	return text, true
}

// CutSkippingSpace is like strings.Cut, but ignores white space that was inserted into part after its
// first 8 bytes.
func CutSkippingSpace(text, part string) (before, after string, found bool) {
	head := part[:min(len(part), 8)]
	for at := 0; head != ""; at++ {
		next := strings.Index(text[at:], head)
		if next < 0 {
			break
		}
		at += next
		if after, found := CutPrefixSkippingSpace(text[at:], part); found {
			return text[:at], after, true
		}
	}
	return text, "", false
}

// ReplaceSkippingSpace replaces a part wherever CutSkippingSpace finds it.
func ReplaceSkippingSpace(text, part, replacement string) string {
	var out strings.Builder
	for {
		before, after, found := CutSkippingSpace(text, part)
		out.WriteString(before)
		if !found {
			return out.String()
		}
		out.WriteString(replacement)
		text = after
	}
}
