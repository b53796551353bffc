package tree

import "strings"

// Sub returns node i as a separate tree, which does not keep the original's memory alive. Nodes point
// into the source text, so it copies their part of the text, and the jumps that correct lines and
// columns.
func (t *Tree) Sub(i int) *Tree {
	end := t.Next(i)
	sub := &Tree{line: t.line, nodes: append([]node(nil), t.nodes[i:end]...), extra: t.extra.forNodeRange(i, end)}
	sub.dropUnusedTexts()
	if t.extra != nil && t.extra.positions != nil { // the tree has no source text
		return sub
	}

	from, to := int(sub.nodes[0].at), 0
	for _, n := range sub.nodes {
		to = max(to, t.textEnd(n))
	}
	for k := range sub.nodes {
		sub.nodes[k].at -= uint32(from)
	}
	sub.text = strings.Clone(t.text[from:to])
	if t.line == 0 { // the text is in no file, so it has no positions
		return sub
	}

	p := t.Position(i)
	sub.line = p.Line
	sub.jumps = []jump{{columns: int32(p.Column - 1)}}
	for _, j := range t.jumps {
		if int(j.at) > from && int(j.at) <= to {
			sub.jumps = append(sub.jumps, jump{at: j.at - uint32(from), lines: j.lines, columns: j.columns})
		}
	}
	return sub
}

// dropUnusedTexts keeps only the separately stored scalars that the tree's nodes use. An item of a long
// list needs few of them.
func (t *Tree) dropUnusedTexts() {
	if t.extra == nil {
		return
	}
	var used []string
	for i := range t.nodes {
		if n := &t.nodes[i]; n.kind == Scalar && n.style&decoded != 0 { // length is an index in decodedTexts
			used = append(used, t.extra.decodedTexts[n.length])
			n.length = uint32(len(used) - 1)
		}
	}
	t.extra.decodedTexts = used
}

// textEnd returns the offset up to which a node needs the source text.
func (t *Tree) textEnd(n node) int {
	from := int(n.at)
	switch {
	case n.kind != Scalar || n.style&decoded != 0:
		return from
	case n.style&Literal != 0:
		from += strings.IndexByte(t.text[from:], '\n') + 1
	case n.style&(Single|Double) != 0:
		from++
	}
	return from + int(n.length)
}

// forNodeRange returns the extra data of the nodes from..to, renumbered from 0.
func (x *extra) forNodeRange(from, to int) *extra {
	if x == nil {
		return nil
	}
	out := &extra{decodedTexts: x.decodedTexts, sharedMaps: x.sharedMaps, positions: x.positions, keys: x.keys.forCopy()}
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
