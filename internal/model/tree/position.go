package tree

import (
	"strings"
	"unicode/utf8"
)

// Position of a place in its file.
func (t *Tree) Position(i int) Place { return (&cursor{tree: t}).position(i) }

// Last is the position of the last place.
func (t *Tree) Last() Place { return t.Position(len(t.nodes) - 1) }

// cursor goes through a tree and counts lines and columns on its way: to count from
// the beginning for each place takes long in large documents.
type cursor struct {
	tree *Tree
	// at is a byte of the text, reached is where that is, without what the parent of
	// the tree adds. jumps are those up to there.
	at, jumps int
	reached   Place
}

// position of a place. It goes back to the beginning for one that lies behind.
func (c *cursor) position(i int) Place {
	t, at := c.tree, int(c.tree.nodes[i].at)
	switch {
	case t.extra != nil && t.extra.places != nil:
		return t.extra.places[at]
	case t.line == 0:
		return Place{}
	case at < c.at || c.reached.Line == 0:
		*c = cursor{tree: t, reached: Place{Line: t.line, Column: 1}}
	}
	c.move(at)
	p := c.reached
	if t.extra != nil && t.extra.parent != nil {
		p.Line += t.extra.parent.Position(t.extra.place).Line - 1
	}
	return p
}

func (c *cursor) move(at int) {
	between, start := c.tree.text[c.at:at], c.at
	if end := strings.LastIndexByte(between, '\n') + 1; end > 0 {
		c.reached.Line += strings.Count(between[:end], "\n")
		c.reached.Column, start = 1, c.at+end
	}
	c.reached.Column += utf8.RuneCountInString(c.tree.text[start:at])
	for ; c.jumps < len(c.tree.jumps) && int(c.tree.jumps[c.jumps].at) <= at; c.jumps++ {
		j := c.tree.jumps[c.jumps]
		c.reached.Line += int(j.lines)
		if int(j.at) >= start {
			c.reached.Column += int(j.columns)
		}
	}
	c.at = at
}
