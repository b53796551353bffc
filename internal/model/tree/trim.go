package tree

import (
	"slices"
	"strings"
)

// Replacement is a new value for the scalar whose node index is Place.
type Replacement struct {
	Place int
	Text  string
}

// Trim returns a copy of the tree without some map entries, such as an object's status, and with some
// scalars replaced. A tree is a flat list of nodes in depth-first order, which point into its source
// text, so this deletes ranges of nodes, and cuts the replaced values out of the text.
//
//	text    {a: 1, status: {b: 2}}
//	nodes   0:map  1:a  2:1  3:status  4:map  5:b  6:2
//
// drop has the node indexes of the entries' values, so 4 removes the nodes 3 to 6. Both lists must be
// sorted, and no node may be within another. shared, which may be nil, lets trees with equal nodes use
// the same memory.
func (t *Tree) Trim(drop []int, replace []Replacement, shared *Shapes) *Tree {
	out := &Tree{text: t.text, nodes: slices.Clone(t.nodes), positionShifts: t.positionShifts, line: t.line, extra: t.extra.clone()}
	if cuts := out.dropAndReplace(drop, replace); len(cuts) > 0 {
		out.copyTextWithout(cuts, make([]byte, 0, out.lengthWithout(cuts)))
	} else {
		// positionShifts correct line numbers for text that was cut earlier. They are usually stored in the
		// array t.inlineShifts, so sharing them would keep t from being garbage collected.
		out.positionShifts = append(out.inlineShifts[:0], t.positionShifts...)
	}
	if shared != nil {
		out.nodes = shared.intern(out.nodes)
	}
	out.resetCheckpoints() // They cache positions in the old text.
	return out
}

// dropAndReplace edits the nodes, and returns the parts of the text that are no longer needed.
func (t *Tree) dropAndReplace(drop []int, replace []Replacement) (cuts []cut) {
	for _, r := range replace {
		if t.Text(r.Place) == r.Text {
			continue // This also covers an empty scalar at the very end of the text.
		}
		n := &t.nodes[r.Place]
		// The first byte stays, so that the node still has a position in the text.
		if from, to := int(n.offset)+1, t.textEnd(*n); from < to {
			isLastOnLine := t.endsLine(to) // The cut then moves no other node to another column.
			cuts = append(cuts, cut{from: from, to: to, ignoresColumns: isLastOnLine})
		}
		t.replaceScalar(n, r.Text)
	}

	// Going backwards keeps the remaining indexes valid.
	for _, i := range slices.Backward(drop) {
		t.dropEntry(i - 1) // a key is the node before its value
	}
	return cuts
}

// endsLine reports whether at most a quote follows the offset on its line.
func (t *Tree) endsLine(at int) bool {
	rest := t.text[at:]
	return rest == "" || rest[0] == '\n' || strings.HasPrefix(rest, "\"\n") || strings.HasPrefix(rest, "'\n")
}

// replaceScalar makes a scalar a double-quoted string with another value. The source text cannot grow,
// so the value goes into the table decodedTexts.
func (t *Tree) replaceScalar(n *node, text string) {
	switch {
	case n.isDecoded(): // It has an entry in the table already.
		n.style = Double | decoded
		t.extra.decodedTexts[n.decodedIndex()] = text
	case text == "": // It needs none.
		n.style = Double
		n.length = 0
	default:
		if t.extra == nil {
			t.extra = &extra{}
		}
		n.style = Double
		t.extra.decodedTexts = n.storeDecoded(t.extra.decodedTexts, text)
	}
}

// dropEntry removes a key and its value, and shrinks their ancestors.
func (t *Tree) dropEntry(key int) {
	value := key + 1
	size := 1 + int(t.nodes[value].subtreeSize)
	for i := range key {
		endOfSubtree := t.Next(i)
		if endOfSubtree > key { // The node is an ancestor.
			t.nodes[i].subtreeSize -= uint32(size)
		}
	}
	t.nodes = slices.Delete(t.nodes, key, key+size)
	t.extra = t.extra.afterRemoval(key, size)
}

func (x *extra) clone() *extra {
	if x == nil {
		return nil
	}
	out := *x
	out.decodedTexts = slices.Clone(x.decodedTexts)
	out.keys = x.keys.forCopy()
	return &out
}

// afterRemoval corrects the tables whose keys are node indexes, after size nodes were removed at from.
func (x *extra) afterRemoval(from, size int) *extra {
	if x == nil || x.tags == nil && x.repeats == nil && x.kubectlValues == nil {
		return x
	}
	out := *x
	out.tags = renumber(x.tags, from, size)
	out.repeats = renumber(x.repeats, from, size)
	out.kubectlValues = renumber(x.kubectlValues, from, size)
	return &out
}

func renumber[T any](byNode map[int]T, from, size int) map[int]T {
	out := make(map[int]T, len(byNode))
	for i, v := range byNode {
		switch {
		case i < from:
			out[i] = v
		case i >= from+size:
			out[i-size] = v
		}
	}
	return out
}
