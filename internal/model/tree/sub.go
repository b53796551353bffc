package tree

import (
	"sort"
	"strings"
)

// Sub returns node i and its descendants as a separate tree, such as one object of a long List. The
// result does not keep the original's text alive, but reports the same lines and columns.
func (t *Tree) Sub(i int) *Tree {
	end := t.Next(i) // Nodes are stored depth first, so a subtree is a range of them.
	sub := &Tree{line: t.line, nodes: append([]node(nil), t.nodes[i:end]...), extra: t.extra.forNodeRange(i, end)}
	sub.dropUnusedTexts()
	if t.lacksSourceText() {
		return sub // All its values and positions are in the tables of extra.
	}

	// Copy the part of the source text that the nodes point into.
	from, to := int(sub.nodes[0].offset), 0
	for _, n := range sub.nodes {
		to = max(to, t.textEnd(n))
	}
	for k := range sub.nodes {
		sub.nodes[k].offset -= uint32(from)
	}
	sub.text = strings.Clone(t.text[from:to])

	// Positions are counted in the text, so the copy must know where it starts in the file.
	if t.isInFile() {
		start := t.Position(i)
		sub.line = start.Line
		sub.positionShifts = t.shiftsForTextRange(from, to, start.Column)
		sub.resetCheckpoints()
	}
	return sub
}

// shiftsForTextRange returns the corrections of line and column that a copy of text[from:to] needs: one
// for the column at which it starts, and those for text that was cut out of the range earlier.
func (t *Tree) shiftsForTextRange(from, to, startColumn int) []positionShift {
	shifts := []positionShift{{columns: int32(startColumn - 1)}}
	for _, shift := range t.positionShifts[t.firstShiftAfter(from):t.firstShiftAfter(to)] {
		shift.offset -= uint32(from)
		shifts = append(shifts, shift)
	}
	return shifts
}

// firstShiftAfter returns the index of the first shift beyond an offset, or the number of shifts.
func (t *Tree) firstShiftAfter(offset int) int {
	return sort.Search(len(t.positionShifts), func(i int) bool { return int(t.positionShifts[i].offset) > offset })
}

// dropUnusedTexts shrinks the table of decoded scalars, such as strings with escapes, to those that the
// tree's nodes use. An item of a long list needs few of them.
func (t *Tree) dropUnusedTexts() {
	if t.extra == nil {
		return
	}
	var used []string
	for i := range t.nodes {
		if n := &t.nodes[i]; n.kind == Scalar && n.isDecoded() {
			used = n.storeDecoded(used, t.extra.decodedTexts[n.decodedIndex()])
		}
	}
	t.extra.decodedTexts = used
}

// textEnd returns the offset up to which a node needs the source text.
func (t *Tree) textEnd(n node) int {
	from := int(n.offset)
	switch {
	case n.kind != Scalar || n.isDecoded():
		return from
	case n.style&Literal != 0:
		from += strings.IndexByte(t.text[from:], '\n') + 1 // the value starts below the "|"
	case n.style&(Single|Double) != 0:
		from++ // the opening quote
	}
	return from + int(n.length)
}

// forNodeRange returns the extra data of the nodes from..to, renumbered from 0.
func (x *extra) forNodeRange(from, to int) *extra {
	if x == nil {
		return nil
	}
	return &extra{
		decodedTexts: x.decodedTexts, sharedMaps: x.sharedMaps, positions: x.positions, keys: x.keys.forCopy(),
		tags: entriesInRange(x.tags, from, to), repeats: entriesInRange(x.repeats, from, to),
		kubectlValues: entriesInRange(x.kubectlValues, from, to),
	}
}

// entriesInRange returns the entries of the nodes from..to, renumbered from 0. It looks up each node,
// because iterating over the whole map for each item of a list would take quadratic time.
func entriesInRange[T any](byNode map[int]T, from, to int) map[int]T {
	if len(byNode) == 0 {
		return nil
	}

	var out map[int]T
	for i := from; i < to; i++ {
		entry, found := byNode[i]
		if !found {
			continue
		}
		if out == nil {
			out = map[int]T{}
		}
		out[i-from] = entry
	}
	return out
}
