package tree

import (
	"slices"
	"strings"
	"unicode/utf8"
	"unsafe"
)

// Builder makes a tree of places in a text, in the order of their numbers. It
// can be used again after Tree.
type Builder struct {
	nodes  []node
	texts  []string
	trees  []*Tree
	cuts   []cut
	shapes Shapes
	// room is nil for few trees.
	room *room
	// draft is the tree before its excess is left out, with its text in scratch.
	draft   Tree
	scratch []byte
}

// cut is a part of the text that is left out. Nothing follows a quiet one on its
// line that somebody could ask the column of.
type cut struct {
	from, to int
	quiet    bool
}

// Reset forgets everything.
func (b *Builder) Reset() {
	b.nodes, b.texts, b.trees, b.cuts = b.nodes[:0], b.texts[:0], b.trees[:0], b.cuts[:0]
}

// Open begins a map or list at a byte; Close ends it.
func (b *Builder) Open(kind Kind, at int, style Style) int {
	b.nodes = append(b.nodes, node{at: uint32(at), kind: kind, style: style})
	return len(b.nodes) - 1
}

// Close ends what Open began.
func (b *Builder) Close(i int) { b.nodes[i].size = uint32(len(b.nodes) - i) }

// Scalar adds a text that stands at a byte, behind its quote if it has one.
func (b *Builder) Scalar(at, length int, style Style) {
	b.nodes = append(b.nodes, node{at: uint32(at), length: uint32(length), size: 1, kind: Scalar, style: style})
}

// Aside adds a scalar that reads different from what stands there.
func (b *Builder) Aside(at int, text string, style Style) {
	b.Scalar(at, len(b.texts), style|aside)
	b.texts = append(b.texts, text)
}

// Cut leaves out a part of the text, in which no place begins.
func (b *Builder) Cut(from, to int) { b.cuts = append(b.cuts, cut{from: from, to: to}) }

// Excess says what to leave out of a tree, as Trim takes it, or that it cannot tell. The
// text of the tree is reused: nothing of it may be kept.
type Excess func(*Tree) (drop []int, replace []Replacement, ok bool)

// longText is not worth a copy to find out what to leave out.
const longText = 1 << 20

// Tree returns what was built over a text, which may be reused. The line is that
// of its first byte, 0 if it is in no file. The last argument may be nil.
func (b *Builder) Tree(data []byte, line int, excess Excess) *Tree {
	b.draft = Tree{line: line, nodes: b.nodes, text: unsafe.String(unsafe.SliceData(data), len(data))}
	if len(b.texts)+len(b.trees) > 0 {
		b.draft.extra = &extra{texts: slices.Clone(b.texts), trees: slices.Clone(b.trees)}
	}
	cuts := b.cuts
	if excess != nil && len(data) <= longText {
		b.scratch = slices.Grow(b.scratch[:0], len(data))
		b.draft.squeeze(b.cuts, b.scratch)
		drop, replace, ok := excess(&b.draft)
		b.draft.trimmed = ok
		cuts = b.draft.shorten(drop, replace)
	}
	t := b.room.tree()
	*t = b.draft
	t.squeeze(cuts, b.room.bytes(t.without(cuts)))
	t.nodes = b.shapes.share(t.nodes)
	return t
}

// without is the length of the text without some parts.
func (t *Tree) without(cuts []cut) int {
	size := len(t.text)
	for _, c := range cuts {
		size -= c.to - c.from
	}
	return size
}

// squeeze copies the text of the tree, without some parts, into an empty one that has
// room for it.
func (t *Tree) squeeze(cuts []cut, text []byte) {
	data := t.text
	old, jumps := t.jumps, t.one[:0]
	from, i := 0, 0
	for _, c := range append(cuts, cut{from: len(data), to: len(data)}) {
		by := uint32(from - len(text))
		for ; len(old) > 0 && int(old[0].at) <= c.from; old = old[1:] {
			jumps = append(jumps, jump{old[0].at - by, old[0].lines, old[0].columns})
		}
		for ; i < len(t.nodes) && int(t.nodes[i].at) <= c.from; i++ {
			t.nodes[i].at -= by
		}
		text = append(text, data[from:c.from]...)
		from = c.to
		if j := newJump(data, c, len(text)); j.lines > 0 || j.columns != 0 && !c.quiet {
			jumps = append(jumps, j)
		}
	}
	t.text, t.jumps = unsafe.String(unsafe.SliceData(text), len(text)), jumps
}

// newJump is what a cut does to the places behind it.
func newJump(data string, c cut, at int) jump {
	part := data[c.from:c.to]
	last := strings.LastIndexByte(part, '\n')
	if last < 0 && c.quiet {
		return jump{}
	}
	if last < 0 {
		return jump{at: uint32(at), columns: int32(utf8.RuneCountInString(part))}
	}
	before := data[strings.LastIndexByte(data[:c.from], '\n')+1 : c.from]
	return jump{
		at: uint32(at), lines: uint32(strings.Count(part, "\n")),
		columns: int32(utf8.RuneCountInString(part[last+1:]) - utf8.RuneCountInString(before)),
	}
}
