package tree

import (
	"encoding/binary"
	"slices"
	"strings"
)

// Mark appends a fingerprint of the document that ignores some nodes. Two documents with the same
// fingerprint differ only in those nodes, and all others have the same columns and relative lines. ok
// is false if the positions do not follow from the text.
func (t *Tree) Mark(to []byte, without ...int) (mark []byte, ok bool) {
	if x := t.extra; x != nil {
		if x.positions != nil || x.parent != nil {
			return to, false
		}
		for _, text := range x.decodedTexts {
			to = append(binary.AppendUvarint(to, uint64(len(text))), text...)
		}
		for _, folded := range x.foldedTrees {
			to = append(binary.AppendUvarint(to, uint64(len(folded.text))), folded.text...)
		}
	}
	slices.Sort(without)
	from, jumps := 0, t.jumps
	for _, i := range append(without, -1) {
		at, end := len(t.text), len(t.text)
		if i >= 0 {
			at, end = int(t.nodes[i].at), t.textEnd(t.nodes[t.Next(i)-1])
		}
		for ; len(jumps) > 0 && int(jumps[0].at) <= end; jumps = jumps[1:] {
			j := jumps[0]
			for _, n := range []int{max(0, min(int(j.at), at)-from), int(j.lines), int(j.columns)} {
				to = binary.AppendVarint(to, int64(n))
			}
		}
		to = append(append(to, t.text[from:at]...), 0)
		to = binary.AppendUvarint(to, uint64(strings.Count(t.text[at:end], "\n")))
		if rest := strings.TrimLeft(t.text[end:], `"' ,]}`); rest != "" && rest[0] != '\n' { // what follows has a column
			to = binary.AppendUvarint(to, uint64(end-at))
		}
		from = end
	}
	return to, true
}
