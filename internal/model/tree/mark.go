package tree

import (
	"encoding/binary"
	"slices"
	"strings"
)

// Mark appends the text of the document without some places. Documents with the same
// mark differ in nothing else, and the rest stands in the same columns and as many lines
// below the first one. It is not ok where the text does not say where everything stands.
func (t *Tree) Mark(to []byte, without ...int) (mark []byte, ok bool) {
	if x := t.extra; x != nil {
		if x.places != nil || x.parent != nil {
			return to, false
		}
		for _, text := range x.texts {
			to = append(binary.AppendUvarint(to, uint64(len(text))), text...)
		}
		for _, folded := range x.trees {
			to = append(binary.AppendUvarint(to, uint64(len(folded.text))), folded.text...)
		}
	}
	slices.Sort(without)
	from, jumps := 0, t.jumps
	for _, i := range append(without, -1) {
		at, end := len(t.text), len(t.text)
		if i >= 0 {
			at, end = int(t.nodes[i].at), t.end(t.nodes[t.Next(i)-1])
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
