package tree

import (
	"bytes"
	"unicode/utf8"
)

const (
	// ordinaryByte can begin an unquoted scalar, and has no special meaning in one.
	ordinaryByte uint8 = iota
	// indicatorByte can have a meaning in YAML, depending on its place.
	indicatorByte
	// controlByte is a line break, or a byte that YAML does not allow.
	controlByte
	nonASCIIByte
)

// byteClass classifies each byte for the scanner.
var byteClass = func() (t [256]uint8) {
	for b := range t {
		switch {
		case b >= utf8.RuneSelf:
			t[b] = nonASCIIByte
		case b < ' ' && b != '\t' || b == 0x7f:
			t[b] = controlByte
		case bytes.IndexByte([]byte("\t !\"#%&'*,-:>?@[]`{|}"), byte(b)) >= 0:
			t[b] = indicatorByte
		}
	}
	return t
}()

// isPrintable reports whether the YAML parser accepts the characters of a line.
func isPrintable(line []byte) bool {
	for i := 0; i < len(line); {
		switch byteClass[line[i]] {
		case controlByte:
			return false
		case nonASCIIByte:
			size := printableRuneSize(line[i:])
			if size == 0 {
				return false
			}
			i += size
		default:
			i++
		}
	}
	return true
}

// printableRuneSize returns the size of a non-ASCII character, or 0 if YAML forbids it or reads it as a
// line break.
func printableRuneSize(text []byte) int {
	r, size := utf8.DecodeRune(text)
	switch {
	case r < 0xa0, r == '\u2028', r == '\u2029', r == '\uFEFF', r == utf8.RuneError, r == '\uFFFE', r == '\uFFFF':
		return 0
	}
	return size
}
