// Package falsespace detects characters that look like spaces, as in text copied from a web page or a
// chat.
package falsespace

import (
	"bytes"
	"fmt"
	"unicode/utf8"
)

// Characters look like a space, or like nothing, but are ordinary characters to YAML.
const Characters = "\u00a0\u2007\u202f\u2002\u2003\u2009\u200b\u3000"

// Repair replaces each of Characters with a normal space.
func Repair(text []byte) []byte {
	for _, r := range Characters {
		text = bytes.ReplaceAll(text, []byte(string(r)), []byte{' '})
	}
	return text
}

// Problem returns an error message about the first of Characters in the text, which must contain one.
func Problem(text []byte) string {
	r, _ := utf8.DecodeRune(text[bytes.IndexAny(text, Characters):])
	name := "an invisible Unicode space"
	if r == '\u00a0' || r == '\u202f' {
		name = "a no-break space"
	}
	return fmt.Sprintf("%s (%U) is not white space in YAML; replace it with a normal space", name, r)
}
