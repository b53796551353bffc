package tree

import (
	"strings"
	"unicode/utf8"
	"unsafe"
)

// cut is a byte range that is removed from the source text of a tree to save memory, such as the
// managedFields of an object.
type cut struct {
	from, to int
	// ignoresColumns is true if no node follows on the same line, so that no column needs correcting.
	ignoresColumns bool
}

// copyTextWithout gives the tree a copy of its text without the cuts. The cuts must be sorted, and the
// buffer empty. Two things must stay right:
//
//   - Nodes point into the text, so their offsets move left by the bytes removed before them.
//   - Lines and columns are counted in the text, so a positionShift records those that a cut removes.
func (t *Tree) copyTextWithout(cuts []cut, buffer []byte) {
	oldText := t.text
	oldShifts := t.positionShifts // from an earlier round of cuts
	shifts := t.inlineShifts[:0]
	keptFrom, nextNode := 0, 0

	// Each round keeps the text before one cut. A final empty cut keeps the rest.
	for _, c := range append(cuts, cut{from: len(oldText), to: len(oldText)}) {
		removedBytes := uint32(keptFrom - len(buffer))
		for len(oldShifts) > 0 && int(oldShifts[0].offset) <= c.from {
			moved := oldShifts[0]
			moved.offset -= removedBytes
			shifts = append(shifts, moved)
			oldShifts = oldShifts[1:]
		}
		for ; nextNode < len(t.nodes) && int(t.nodes[nextNode].offset) <= c.from; nextNode++ {
			t.nodes[nextNode].offset -= removedBytes
		}
		buffer = append(buffer, oldText[keptFrom:c.from]...)
		keptFrom = c.to

		if lines, columns := c.removedLinesAndColumns(oldText); lines > 0 || columns != 0 {
			shifts = append(shifts, positionShift{offset: uint32(len(buffer)), lines: uint32(lines), columns: int32(columns)})
		}
	}
	t.text, t.positionShifts = unsafe.String(unsafe.SliceData(buffer), len(buffer)), shifts
}

// removedLinesAndColumns returns how far the cut moves the text after it up and to the left.
func (c cut) removedLinesAndColumns(text string) (lines, columns int) {
	removed := text[c.from:c.to]
	lastNewline := strings.LastIndexByte(removed, '\n')
	if lastNewline < 0 {
		if c.ignoresColumns {
			return 0, 0
		}
		return 0, utf8.RuneCountInString(removed)
	}

	// The cut joins two lines, so the text after it gets another start of its line.
	oldLineStart := removed[lastNewline+1:]
	newLineStart := text[strings.LastIndexByte(text[:c.from], '\n')+1 : c.from]
	return strings.Count(removed, "\n"), utf8.RuneCountInString(oldLineStart) - utf8.RuneCountInString(newLineStart)
}

func (t *Tree) lengthWithout(cuts []cut) int {
	size := len(t.text)
	for _, c := range cuts {
		size -= c.to - c.from
	}
	return size
}
