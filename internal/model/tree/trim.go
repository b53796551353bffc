package tree

import (
	"slices"
	"strings"
)

// Replacement is the string that stands for a scalar.
type Replacement struct {
	Place int
	Text  string
}

// Trim returns the tree without some entries of maps, named by their values,
// and with other strings in place of some scalars. Both lists are in order, and
// no place is within another one.
func (t *Tree) Trim(drop []int, replace []Replacement, shared *Shapes) *Tree {
	out := &Tree{text: t.text, nodes: slices.Clone(t.nodes), jumps: t.jumps, line: t.line, extra: t.extra.clone()}
	if cuts := out.shorten(drop, replace); len(cuts) > 0 {
		out.squeeze(cuts, make([]byte, 0, out.without(cuts)))
	} else {
		out.jumps = append(out.one[:0], t.jumps...) // so that nothing holds the tree itself
	}
	if shared != nil {
		out.nodes = shared.share(out.nodes)
	}
	return out
}

// shorten drops and replaces places, and returns the parts of the text that are not
// needed any more.
func (t *Tree) shorten(drop []int, replace []Replacement) (cuts []cut) {
	for _, r := range replace {
		if t.Text(r.Place) == r.Text {
			continue // also where nothing stands, at the end of the text
		}
		n := &t.nodes[r.Place]
		if end := t.end(*n); end > int(n.at)+1 {
			cuts = append(cuts, cut{from: int(n.at) + 1, to: end, quiet: t.endsLine(end)})
		}
		t.replace(n, r.Text)
	}
	for _, i := range slices.Backward(drop) {
		t.drop(i - 1)
	}
	return cuts
}

// endsLine reports whether nothing but a quote stands between a byte and the end of its
// line.
func (t *Tree) endsLine(at int) bool {
	rest := t.text[at:]
	return rest == "" || rest[0] == '\n' || len(rest) > 1 && rest[1] == '\n' && strings.IndexByte(`"'`, rest[0]) >= 0
}

// replace gives a scalar another text, which stands aside unless it is empty.
func (t *Tree) replace(n *node, text string) {
	switch {
	case n.style&aside != 0:
		t.extra.texts[n.length] = text
	case text == "":
		n.length = 0
	default:
		if t.extra == nil {
			t.extra = &extra{}
		}
		n.length, n.style = uint32(len(t.extra.texts)), aside
		t.extra.texts = append(t.extra.texts, text)
	}
	n.style = n.style&aside | Double
}

// drop removes a key with its value.
func (t *Tree) drop(key int) {
	size := int(t.nodes[key+1].size) + 1
	for i := range key {
		if t.Next(i) > key {
			t.nodes[i].size -= uint32(size)
		}
	}
	t.nodes = slices.Delete(t.nodes, key, key+size)
	t.extra = t.extra.moved(key, size)
}

func (x *extra) clone() *extra {
	if x == nil {
		return nil
	}
	out := *x
	out.texts = slices.Clone(x.texts)
	out.keys = x.keys.forCopy()
	return &out
}

// moved renumbers the extras after some places were removed.
func (x *extra) moved(from, size int) *extra {
	if x == nil || x.tags == nil && x.repeats == nil {
		return x
	}
	out := *x
	out.tags, out.repeats = moved(x.tags, from, size), moved(x.repeats, from, size)
	return &out
}

func moved[T any](list map[int]T, from, size int) map[int]T {
	out := make(map[int]T, len(list))
	for i, v := range list {
		switch {
		case i < from:
			out[i] = v
		case i >= from+size:
			out[i-size] = v
		}
	}
	return out
}
