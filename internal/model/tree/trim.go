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

// Trim returns a copy of the tree without some map entries, and with some scalars replaced. drop has
// the node indexes of the entries' values. Both lists must be sorted, and no node may be within
// another. shared, which may be nil, lets trees with equal nodes use the same memory.
func (t *Tree) Trim(drop []int, replace []Replacement, shared *Shapes) *Tree {
	out := &Tree{text: t.text, nodes: slices.Clone(t.nodes), jumps: t.jumps, line: t.line, extra: t.extra.clone()}
	if cuts := out.dropAndReplace(drop, replace); len(cuts) > 0 {
		out.copyTextWithout(cuts, make([]byte, 0, out.lengthWithout(cuts)))
	} else {
		// The jumps are copied, because their memory may be part of the original tree.
		out.jumps = append(out.inlineJumps[:0], t.jumps...)
	}
	if shared != nil {
		out.nodes = shared.intern(out.nodes)
	}
	out.resetCheckpoints()
	return out
}

// dropAndReplace edits the nodes, and returns the parts of the text that are no longer needed.
func (t *Tree) dropAndReplace(drop []int, replace []Replacement) (cuts []cut) {
	for _, r := range replace {
		if t.Text(r.Place) == r.Text {
			continue // This also covers an empty scalar at the very end of the text.
		}
		n := &t.nodes[r.Place]
		if end := t.textEnd(*n); end > int(n.at)+1 {
			cuts = append(cuts, cut{from: int(n.at) + 1, to: end, ignoresColumns: t.endsLine(end)})
		}
		t.replaceScalar(n, r.Text)
	}
	for _, i := range slices.Backward(drop) {
		t.dropEntry(i - 1) // a key is the node before its value
	}
	return cuts
}

// endsLine reports whether at most a quote follows the offset on its line.
func (t *Tree) endsLine(at int) bool {
	rest := t.text[at:]
	return rest == "" || rest[0] == '\n' || len(rest) > 1 && rest[1] == '\n' && strings.IndexByte(`"'`, rest[0]) >= 0
}

// replaceScalar gives a scalar another value, which is stored outside the text unless it is empty.
func (t *Tree) replaceScalar(n *node, text string) {
	switch {
	case n.isDecoded(): // it is already stored outside the text, at index n.length
		t.extra.decodedTexts[n.length] = text
	case text == "":
		n.length = 0
	default:
		if t.extra == nil {
			t.extra = &extra{}
		}
		n.length = uint32(len(t.extra.decodedTexts))
		n.style = decoded
		t.extra.decodedTexts = append(t.extra.decodedTexts, text)
	}
	n.style = n.style&decoded | Double // it now counts as double-quoted, and so as a string
}

// dropEntry removes a key and its value, and shrinks their ancestors.
func (t *Tree) dropEntry(key int) {
	size := int(t.nodes[key+1].size) + 1
	for i := range key {
		if t.Next(i) > key {
			t.nodes[i].size -= uint32(size)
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

// afterRemoval renumbers the extra data after size nodes were removed at from.
func (x *extra) afterRemoval(from, size int) *extra {
	if x == nil || x.tags == nil && x.repeats == nil {
		return x
	}
	out := *x
	out.tags = renumber(x.tags, from, size)
	out.repeats = renumber(x.repeats, from, size)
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
