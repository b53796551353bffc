package yamlscan

import (
	"encoding/binary"
	"math/bits"
)

// nextUnindented returns the offset of the next line that does not begin with a space, or len(text).
// Most lines are short and indented, so testing eight bytes at once is faster than searching for each
// line break.
func nextUnindented(text []byte) int {
	rest := text
	for ; len(rest) > 8; rest = rest[8:] {
		here, next := binary.LittleEndian.Uint64(rest), binary.LittleEndian.Uint64(rest[1:9])
		if found := otherBytes(next, ' ') &^ otherBytes(here, '\n') & topBits; found != 0 {
			return len(text) - len(rest) + bits.TrailingZeros64(found)/8 + 1
		}
	}
	for ; len(rest) > 1; rest = rest[1:] {
		if rest[0] == '\n' && rest[1] != ' ' {
			return len(text) - len(rest) + 1
		}
	}
	return len(text)
}

const (
	eachByte = 0x0101010101010101
	topBits  = 0x80 * eachByte
	lowBits  = 0x7f * eachByte
)

// otherBytes sets the top bit of each of eight bytes that is not c. The other bits mean nothing.
func otherBytes(word uint64, c byte) uint64 {
	difference := word ^ eachByte*uint64(c)
	return (difference&lowBits + lowBits) | difference
}
