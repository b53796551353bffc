package tree

import "strings"

// Sub returns a place as a tree of its own, which keeps nothing of the rest
// alive.
func (t *Tree) Sub(i int) *Tree {
	end := t.Next(i)
	sub := &Tree{line: t.line, nodes: append([]node(nil), t.nodes[i:end]...), extra: t.extra.sub(i, end)}
	sub.ownTexts()
	if t.extra != nil && t.extra.places != nil {
		return sub
	}
	from, to := int(sub.nodes[0].at), 0
	for _, n := range sub.nodes {
		to = max(to, t.end(n))
	}
	for k := range sub.nodes {
		sub.nodes[k].at -= uint32(from)
	}
	sub.text = strings.Clone(t.text[from:to])
	if t.line == 0 {
		return sub
	}
	p := t.Position(i)
	sub.line, sub.jumps = p.Line, []jump{{columns: int32(p.Column - 1)}}
	for _, j := range t.jumps {
		if int(j.at) > from && int(j.at) <= to {
			sub.jumps = append(sub.jumps, jump{at: j.at - uint32(from), lines: j.lines, columns: j.columns})
		}
	}
	return sub
}

// ownTexts leaves out the texts of other places: each of the objects of a list has
// but a few of them.
func (t *Tree) ownTexts() {
	if t.extra == nil {
		return
	}
	var own []string
	for i := range t.nodes {
		if n := &t.nodes[i]; n.kind == Scalar && n.style&aside != 0 {
			own = append(own, t.extra.texts[n.length])
			n.length = uint32(len(own) - 1)
		}
	}
	t.extra.texts = own
}

// end is the byte of the text after a place, as far as its text is needed.
func (t *Tree) end(n node) int {
	from := int(n.at)
	switch {
	case n.kind != Scalar || n.style&aside != 0:
		return from
	case n.style&Literal != 0:
		from += strings.IndexByte(t.text[from:], '\n') + 1
	case n.style&(Single|Double) != 0:
		from++
	}
	return from + int(n.length)
}

// sub is what of the extras belongs to some places.
func (x *extra) sub(from, to int) *extra {
	if x == nil {
		return nil
	}
	out := &extra{texts: x.texts, trees: x.trees, places: x.places, keys: x.keys.forCopy()}
	for i, tag := range x.tags {
		if from <= i && i < to {
			if out.tags == nil {
				out.tags = map[int]string{}
			}
			out.tags[i-from] = tag
		}
	}
	for i, list := range x.repeats {
		if from <= i && i < to {
			if out.repeats == nil {
				out.repeats = map[int][]Repeat{}
			}
			out.repeats[i-from] = list
		}
	}
	return out
}
