package tree

import (
	"sync"
	"unicode/utf8"
)

const (
	// checkpointInterval is the number of bytes between two checkpoints.
	checkpointInterval = 4 << 10
	// minTextForCheckpoints is the length from which a text gets checkpoints. Most objects are shorter.
	minTextForCheckpoints = 8 * checkpointInterval
)

// checkpoints store the line and column at regular offsets of a long text. Without them, each position
// is counted from the first byte, and asking for that of every item of a list takes quadratic time.
type checkpoints struct {
	once sync.Once
	// cursors[n] is at offset n*checkpointInterval, or at the start of the character that spans it.
	cursors []cursor
}

// resetCheckpoints must be called whenever the text or the positionShifts of a tree are replaced. The
// checkpoints themselves are computed on first use.
func (t *Tree) resetCheckpoints() {
	if t.extra != nil {
		t.extra.checkpoints = nil
	}
	if len(t.text) < minTextForCheckpoints || !t.isInFile() {
		return
	}

	if t.extra == nil {
		t.extra = &extra{}
	}
	t.extra.checkpoints = new(checkpoints)
}

// cursorBefore returns the place from which to count lines up to node i: the last checkpoint before the
// node, or the start of a text that has none.
func (t *Tree) cursorBefore(i int) cursor {
	if t.extra == nil || t.extra.checkpoints == nil {
		return cursor{tree: t}
	}

	index := t.extra.checkpoints
	index.once.Do(func() { index.cursors = t.cursorsAtIntervals() })
	c := index.cursors[t.nodes[i].offset/checkpointInterval]
	c.tree = t // Shallow copies of a tree share their checkpoints, so another copy may have made c.
	return c
}

func (t *Tree) cursorsAtIntervals() []cursor {
	cursors := make([]cursor, 0, len(t.text)/checkpointInterval+1)
	c := cursor{tree: t, current: Place{Line: t.line, Column: 1}}
	for offset := 0; offset <= len(t.text); offset += checkpointInterval {
		at := offset
		for at > c.offset && at < len(t.text) && !utf8.RuneStart(t.text[at]) {
			at--
		}
		c.advanceTo(at)
		cursors = append(cursors, c)
	}
	return cursors
}
