package tree

import (
	"slices"
	"strings"
	"unicode/utf8"
	"unsafe"
)

// Builder builds a Tree: a slice of nodes in depth-first order, which point into the source text. Text
// that no node needs is cut out to save memory. A Builder can be reused after Reset.
type Builder struct {
	nodes        []node
	decodedTexts []string
	sharedMaps   []*Tree
	cuts         []cut
	shapes       Shapes
	// arena is nil for a builder that makes few trees.
	arena *arena
	// untrimmed is the tree that an Excess function inspects. Its text is in scratch.
	untrimmed Tree
	scratch   []byte
}

// cut is a byte range that is removed from the stored text. ignoresColumns is true if no node follows
// on its line, so that no column needs correcting.
type cut struct {
	from, to       int
	ignoresColumns bool
}

// Reset prepares the builder for the next document.
func (b *Builder) Reset() {
	b.nodes = b.nodes[:0]
	b.decodedTexts = b.decodedTexts[:0]
	b.sharedMaps = b.sharedMaps[:0]
	b.cuts = b.cuts[:0]
}

// Open begins a map or list at a byte offset, and returns its node index for Close.
func (b *Builder) Open(kind Kind, at int, style Style) int {
	b.nodes = append(b.nodes, node{at: uint32(at), kind: kind, style: style})
	return len(b.nodes) - 1
}

// Close ends the map or list with that node index.
func (b *Builder) Close(i int) { b.nodes[i].size = uint32(len(b.nodes) - i) }

// Scalar adds a scalar that begins at a byte offset. The offset includes an opening quote, and the
// length does not.
func (b *Builder) Scalar(at, length int, style Style) {
	b.nodes = append(b.nodes, node{at: uint32(at), length: uint32(length), size: 1, kind: Scalar, style: style})
}

// Aside adds a scalar whose value differs from its source text, such as one with escapes.
func (b *Builder) Aside(at int, text string, style Style) {
	b.Scalar(at, len(b.decodedTexts), style|decoded)
	b.decodedTexts = append(b.decodedTexts, text)
}

// Cut removes a byte range from the stored text. No node may begin in it.
func (b *Builder) Cut(from, to int) { b.cuts = append(b.cuts, cut{from: from, to: to}) }

// Excess chooses the nodes that are not worth storing, to be dropped or replaced as by Tree.Trim. ok is
// false if it cannot decide. It must keep no string of the tree, whose memory is reused.
type Excess func(*Tree) (drop []int, replace []Replacement, ok bool)

// maxTextToTrim limits the copy that is made for an Excess function.
const maxTextToTrim = 1 << 20

// Tree returns the finished tree, with its own copy of data. line is the line of the first byte, or 0
// if the text is in no file. excess may be nil.
func (b *Builder) Tree(data []byte, line int, excess Excess) *Tree {
	b.untrimmed = Tree{line: line, nodes: b.nodes, text: unsafe.String(unsafe.SliceData(data), len(data))}
	if len(b.decodedTexts)+len(b.sharedMaps) > 0 {
		b.untrimmed.extra = &extra{decodedTexts: slices.Clone(b.decodedTexts), sharedMaps: slices.Clone(b.sharedMaps)}
	}

	cuts := b.cuts
	if excess != nil && len(data) <= maxTextToTrim {
		b.scratch = slices.Grow(b.scratch[:0], len(data))
		b.untrimmed.copyTextWithout(b.cuts, b.scratch)
		drop, replace, ok := excess(&b.untrimmed)
		b.untrimmed.trimmed = ok
		cuts = b.untrimmed.dropAndReplace(drop, replace)
	}

	t := b.arena.newTree()
	*t = b.untrimmed
	t.copyTextWithout(cuts, b.arena.newBuffer(t.lengthWithout(cuts)))
	t.nodes = b.shapes.intern(t.nodes)
	t.resetCheckpoints()
	return t
}

func (t *Tree) lengthWithout(cuts []cut) int {
	size := len(t.text)
	for _, c := range cuts {
		size -= c.to - c.from
	}
	return size
}

// copyTextWithout copies the tree's text into an empty buffer, without the cuts, and moves the nodes'
// offsets. For each cut it records a jump (a correction), so that nodes keep their lines and columns.
func (t *Tree) copyTextWithout(cuts []cut, buffer []byte) {
	data := t.text
	earlierJumps, jumps := t.jumps, t.inlineJumps[:0]
	from, nextNode := 0, 0
	// A final empty cut copies the rest of the text.
	for _, c := range append(cuts, cut{from: len(data), to: len(data)}) {
		// The text up to this cut moves left by all earlier cuts, and so do the jumps and nodes in it.
		removedBytes := uint32(from - len(buffer))
		for ; len(earlierJumps) > 0 && int(earlierJumps[0].at) <= c.from; earlierJumps = earlierJumps[1:] {
			moved := earlierJumps[0]
			moved.at -= removedBytes
			jumps = append(jumps, moved)
		}
		for ; nextNode < len(t.nodes) && int(t.nodes[nextNode].at) <= c.from; nextNode++ {
			t.nodes[nextNode].at -= removedBytes
		}

		buffer = append(buffer, data[from:c.from]...)
		from = c.to
		if j := newJump(data, c, len(buffer)); j.lines > 0 || j.columns != 0 && !c.ignoresColumns {
			jumps = append(jumps, j)
		}
	}
	t.text, t.jumps = unsafe.String(unsafe.SliceData(buffer), len(buffer)), jumps
}

// newJump returns the correction of line and column for the nodes after a cut.
func newJump(data string, c cut, at int) jump {
	removed := data[c.from:c.to]
	lastNewline := strings.LastIndexByte(removed, '\n')
	if lastNewline < 0 && c.ignoresColumns {
		return jump{}
	}
	if lastNewline < 0 {
		return jump{at: uint32(at), columns: int32(utf8.RuneCountInString(removed))}
	}

	// The cut joins two lines, so the start of the first takes the place of the start of the last.
	before := data[strings.LastIndexByte(data[:c.from], '\n')+1 : c.from]
	return jump{
		at: uint32(at), lines: uint32(strings.Count(removed, "\n")),
		columns: int32(utf8.RuneCountInString(removed[lastNewline+1:]) - utf8.RuneCountInString(before)),
	}
}
