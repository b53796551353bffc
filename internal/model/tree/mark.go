package tree

import (
	"encoding/binary"
	"slices"
	"strings"
)

// Mark appends a fingerprint of the document that ignores some nodes, such as the name of a Cluster. Two
// documents with the same fingerprint differ only in those nodes, and all others have the same columns
// and relative lines. So the findings about one can be copied to the other.
//
// ok is false if the positions do not follow from the document's own text.
func (t *Tree) Mark(buffer []byte, ignoredNodes ...int) (mark []byte, ok bool) {
	if t.lacksSourceText() || t.isSharedMap() {
		return buffer, false
	}
	buffer = t.appendValuesOutsideText(buffer)

	// Each round appends the text before one ignored node. A last round appends the rest.
	const noNode = -1
	slices.Sort(ignoredNodes)
	from, shifts := 0, t.positionShifts
	for _, i := range append(ignoredNodes, noNode) {
		ignoredStart, ignoredEnd := len(t.text), len(t.text)
		if i != noNode {
			lastDescendant := t.nodes[t.Next(i)-1]
			ignoredStart, ignoredEnd = int(t.nodes[i].offset), t.textEnd(lastDescendant)
		}

		// The tree may have dropped text to save memory. If that was 40 lines of managedFields, a shift moves
		// all later positions down by 40 lines, so it belongs to the fingerprint too.
		for ; len(shifts) > 0 && int(shifts[0].offset) <= ignoredEnd; shifts = shifts[1:] {
			shift := shifts[0]
			// Count only within this round's text, so that the lengths of ignored nodes have no effect.
			clampedOffset := max(from, min(int(shift.offset), ignoredStart))
			relativeOffset := clampedOffset - from
			buffer = binary.AppendVarint(buffer, int64(relativeOffset))
			buffer = binary.AppendVarint(buffer, int64(shift.lines))
			buffer = binary.AppendVarint(buffer, int64(shift.columns))
		}

		buffer = append(append(buffer, t.text[from:ignoredStart]...), 0)
		buffer = appendExtent(buffer, t.text[ignoredStart:ignoredEnd], t.text[ignoredEnd:])
		from = ignoredEnd
	}
	return buffer, true
}

// appendValuesOutsideText appends what the tree stores apart: strings with escapes, and the blocks of
// managedFields that it shares with other documents.
func (t *Tree) appendValuesOutsideText(buffer []byte) []byte {
	if t.extra == nil {
		return buffer
	}
	for _, text := range t.extra.decodedTexts {
		buffer = append(binary.AppendUvarint(buffer, uint64(len(text))), text...)
	}
	for _, shared := range t.extra.sharedMaps {
		buffer = append(binary.AppendUvarint(buffer, uint64(len(shared.text))), shared.text...)
	}
	return buffer
}

// appendExtent appends how far an ignored text moves the nodes after it. Its length matters only if more
// follows on its line, as after web in {name: web, labels: {}}.
func appendExtent(buffer []byte, ignored, following string) []byte {
	buffer = binary.AppendUvarint(buffer, uint64(strings.Count(ignored, "\n")))
	rest := strings.TrimLeft(following, `"' ,]}`)
	if rest != "" && rest[0] != '\n' { // The line continues.
		buffer = binary.AppendUvarint(buffer, uint64(len(ignored)))
	}
	return buffer
}
