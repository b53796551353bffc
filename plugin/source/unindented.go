package source

import (
	"encoding/binary"
	"math/bits"
)

// nextUnindented returns where the first line after a line break begins that does not begin
// with a space, or the length of the text. Most lines of a dump are short and indented, so
// testing eight bytes at once is much faster than searching for each line break.
func nextUnindented(text []byte) int {
	i := 0
	for ; i+8 < len(text); i += 8 {
		found := equalBytes(text[i:], '\n') &^ equalBytes(text[i+1:], ' ')
		if found != 0 {
			return i + bits.TrailingZeros64(found)/8 + 1
		}
	}
	for ; i+1 < len(text); i++ {
		if text[i] == '\n' && text[i+1] != ' ' {
			return i + 1
		}
	}
	return len(text)
}

// equalBytes compares the first eight bytes of a text with c. The top bit of each byte of the
// result is set if that byte is c.
func equalBytes(text []byte, c byte) uint64 {
	const ones, lowBits = 0x0101010101010101, 0x7f7f7f7f7f7f7f7f
	difference := binary.LittleEndian.Uint64(text) ^ ones*uint64(c)
	carried := difference&lowBits + lowBits
	return ^(carried | difference | lowBits)
}
