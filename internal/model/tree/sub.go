package tree

import (
	"sort"
	"strings"
)

// Sub returns node i as a separate tree, which does not keep the original's memory alive. Nodes point
// into the source text, so it copies their part of the text, and the jumps that correct lines and
// columns.
func (t *Tree) Sub(i int) *Tree {
	end := t.Next(i)
	sub := &Tree{line: t.line, nodes: append([]node(nil), t.nodes[i:end]...), extra: t.extra.forNodeRange(i, end)}
	sub.dropUnusedTexts()
	if t.lacksSourceText() {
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
	for _, j := range t.jumps[t.firstJumpAfter(from):t.firstJumpAfter(to)] {
		sub.jumps = append(sub.jumps, jump{at: j.at - uint32(from), lines: j.lines, columns: j.columns})
	}
	sub.resetCheckpoints()
	return sub
}

// firstJumpAfter returns the index of the first jump beyond an offset, or the number of jumps.
func (t *Tree) firstJumpAfter(offset int) int {
	return sort.Search(len(t.jumps), func(i int) bool { return int(t.jumps[i].at) > offset })
}

// dropUnusedTexts keeps only the separately stored scalars that the tree's nodes use. An item of a long
// list needs few of them.
func (t *Tree) dropUnusedTexts() {
	if t.extra == nil {
		return
	}
	var used []string
	for i := range t.nodes {
		if n := &t.nodes[i]; n.kind == Scalar && n.isDecoded() { // length is an index in decodedTexts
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
	case n.kind != Scalar || n.isDecoded():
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
	return &extra{
		decodedTexts: x.decodedTexts, sharedMaps: x.sharedMaps, positions: x.positions, keys: x.keys.forCopy(),
		tags: entriesInRange(x.tags, from, to), repeats: entriesInRange(x.repeats, from, to),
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
