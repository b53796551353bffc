package tree

import (
	"encoding/binary"
	"slices"
	"strings"
)

// Mark appends a fingerprint of the document that ignores some nodes. Two documents with the same
// fingerprint differ only in those nodes, and all others have the same columns and relative lines. ok
// is false if the positions do not follow from the text.
func (t *Tree) Mark(buffer []byte, ignoredNodes ...int) (mark []byte, ok bool) {
	if x := t.extra; x != nil {
		if x.positions != nil || x.parent != nil {
			return buffer, false
		}
		for _, text := range x.decodedTexts {
			buffer = append(binary.AppendUvarint(buffer, uint64(len(text))), text...)
		}
		for _, shared := range x.sharedMaps {
			buffer = append(binary.AppendUvarint(buffer, uint64(len(shared.text))), shared.text...)
		}
	}
	slices.Sort(ignoredNodes)
	from, shifts := 0, t.positionShifts
	// Append the text between the ignored nodes. The final -1 stands for the end of the text.
	for _, i := range append(ignoredNodes, -1) {
		ignoredStart, ignoredEnd := len(t.text), len(t.text)
		if i >= 0 {
			ignoredStart, ignoredEnd = int(t.nodes[i].offset), t.textEnd(t.nodes[t.Next(i)-1])
		}
		// Text that was cut out still decides the positions after it.
		for ; len(shifts) > 0 && int(shifts[0].offset) <= ignoredEnd; shifts = shifts[1:] {
			shift := shifts[0]
			for _, n := range []int{max(0, min(int(shift.offset), ignoredStart)-from), int(shift.lines), int(shift.columns)} {
				buffer = binary.AppendVarint(buffer, int64(n))
			}
		}
		buffer = append(append(buffer, t.text[from:ignoredStart]...), 0)
		buffer = binary.AppendUvarint(buffer, uint64(strings.Count(t.text[ignoredStart:ignoredEnd], "\n")))
		if rest := strings.TrimLeft(t.text[ignoredEnd:], `"' ,]}`); rest != "" && rest[0] != '\n' { // what follows has a column
			buffer = binary.AppendUvarint(buffer, uint64(ignoredEnd-ignoredStart))
		}
		from = ignoredEnd
	}
	return buffer, true
}
