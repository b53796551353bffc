package tree

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// Position returns the line and column of node i in its file. Few nodes are ever reported, so nodes
// store only a byte offset, and lines are counted on demand.
func (t *Tree) Position(i int) Place {
	c := t.cursorBefore(i)
	return c.position(i)
}

// Last returns the position of the last node.
func (t *Tree) Last() Place { return t.Position(len(t.nodes) - 1) }

// positionShift keeps positions right where source text was cut out to save memory. If 40 lines of
// managedFields were cut, the nodes after them are 40 lines further down in the file than in the text.
type positionShift struct {
	// offset is where the cut was, in the remaining text.
	offset uint32
	// lines applies to all later nodes, and columns only to those on the same line.
	lines   uint32
	columns int32
}

// StartAtColumn tells a new tree that its text begins at a column of its first line, counted from 1.
func StartAtColumn(t *Tree, column int) {
	if column > 1 {
		t.positionShifts = slices.Insert(t.positionShifts, 0, positionShift{columns: int32(column - 1)})
	}
}

// cursor counts lines and columns in the text of a tree. It continues from the previous node, because
// counting from the start each time is slow in a large document.
type cursor struct {
	tree *Tree
	// current is the position of the byte at offset. It is zero until counting has started.
	offset  int
	current Place
	// shiftsApplied is how many of the tree's positionShifts are included in current.
	shiftsApplied int
}

// position returns the position of node i. For an earlier node, it starts over.
func (c *cursor) position(i int) Place {
	t := c.tree
	if t.lacksSourceText() { // The tree came from the YAML parser, which supplied all positions.
		return t.extra.positions[t.nodes[i].positionIndex()]
	}
	if !t.isInFile() {
		return Place{}
	}

	offset := int(t.nodes[i].offset)
	if c.current.Line == 0 || offset < c.offset { // The line is 0 before the first call.
		*c = cursor{tree: t, current: Place{Line: t.line, Column: 1}}
	}
	c.advanceTo(offset)

	p := c.current
	if t.isSharedMap() {
		// The tree is a block that several documents have in common, so its own lines count from 1.
		p.Line += t.extra.parent.Position(t.extra.nodeInParent).Line - 1
	}
	return p
}

func (t *Tree) isInFile() bool { return t.line != 0 }

// advanceTo counts the stored text up to an offset, and then adds what was cut out of it.
func (c *cursor) advanceTo(offset int) {
	between := c.tree.text[c.offset:offset]
	columnsFrom := c.offset
	if lastLine := strings.LastIndexByte(between, '\n') + 1; lastLine > 0 {
		c.current.Line += strings.Count(between[:lastLine], "\n")
		c.current.Column = 1
		columnsFrom += lastLine
	}
	c.current.Column += utf8.RuneCountInString(c.tree.text[columnsFrom:offset])

	for shifts := c.tree.positionShifts; c.shiftsApplied < len(shifts); c.shiftsApplied++ {
		shift := shifts[c.shiftsApplied]
		if int(shift.offset) > offset {
			break
		}
		c.current.Line += int(shift.lines)
		if int(shift.offset) >= columnsFrom { // It is on the same line.
			c.current.Column += int(shift.columns)
		}
	}
	c.offset = offset
}
