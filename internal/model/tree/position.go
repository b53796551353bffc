package tree

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// Position returns the line and column of node i in its file.
func (t *Tree) Position(i int) Place {
	c := t.cursorBefore(i)
	return c.position(i)
}

// Last returns the position of the last node.
func (t *Tree) Last() Place { return t.Position(len(t.nodes) - 1) }

// StartAtColumn tells a new tree that its text begins at a column of its first line, counted from 1.
func StartAtColumn(t *Tree, column int) {
	if column > 1 {
		t.jumps = slices.Insert(t.jumps, 0, jump{columns: int32(column - 1)})
	}
}

// cursor computes the positions of successive nodes. It continues from the previous node, because
// counting from the start each time is slow in a large document.
type cursor struct {
	tree *Tree
	// current is the position of the byte at offset, relative to this tree if it is a shared map.
	// jumpsApplied counts the tree's jumps (corrections for removed text) up to there.
	offset, jumpsApplied int
	current              Place
}

// position returns the position of node i. For an earlier node, it starts over.
func (c *cursor) position(i int) Place {
	t, at := c.tree, int(c.tree.nodes[i].at)
	switch {
	case t.lacksSourceText():
		return t.extra.positions[at]
	case t.line == 0: // the text is in no file
		return Place{}
	case at < c.offset || c.current.Line == 0:
		*c = cursor{tree: t, current: Place{Line: t.line, Column: 1}}
	}
	c.advanceTo(at)
	p := c.current
	if t.isSharedMap() { // it counts lines from its place in the document
		p.Line += t.extra.parent.Position(t.extra.nodeInParent).Line - 1
	}
	return p
}

func (c *cursor) advanceTo(at int) {
	between, start := c.tree.text[c.offset:at], c.offset
	if end := strings.LastIndexByte(between, '\n') + 1; end > 0 {
		c.current.Line += strings.Count(between[:end], "\n")
		c.current.Column = 1
		start = c.offset + end
	}
	c.current.Column += utf8.RuneCountInString(c.tree.text[start:at])
	for ; c.jumpsApplied < len(c.tree.jumps) && int(c.tree.jumps[c.jumpsApplied].at) <= at; c.jumpsApplied++ {
		j := c.tree.jumps[c.jumpsApplied]
		c.current.Line += int(j.lines)
		if onSameLine := int(j.at) >= start; onSameLine {
			c.current.Column += int(j.columns)
		}
	}
	c.offset = at
}
