package tree

import (
	"slices"
	"unsafe"
)

// Builder builds a Tree: a slice of nodes in depth-first order, which point into the source text. A
// scanner calls Open, Scalar and Close as it reads a document, and Tree at the end. A Builder can be
// reused after Reset.
type Builder struct {
	nodes []node
	// decodedTexts has the values that are no substring of the source text.
	decodedTexts []string
	// sharedMaps has the blocks of managedFields that this document shares with others.
	sharedMaps []*Tree
	// cuts are the parts of the source text that no node needs. They are left out to save memory.
	cuts []cut

	// shapes lets documents with the same layout share one slice of nodes.
	shapes Shapes
	// arena is nil for a builder that makes few trees.
	arena *arena
	// draft is the tree before it gets memory of its own, and scratch is a buffer for its text. They are
	// fields so that they are not allocated for each document.
	draft   Tree
	scratch []byte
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
	b.nodes = append(b.nodes, node{offset: uint32(at), kind: kind, style: style})
	return len(b.nodes) - 1
}

// Close ends the map or list with that node index.
func (b *Builder) Close(i int) { b.nodes[i].subtreeSize = uint32(len(b.nodes) - i) }

// Scalar adds a scalar that begins at a byte offset. The offset includes an opening quote, and the
// length does not.
func (b *Builder) Scalar(at, length int, style Style) {
	b.nodes = append(b.nodes, node{offset: uint32(at), length: uint32(length), subtreeSize: 1, kind: Scalar, style: style})
}

// Aside adds a scalar whose value differs from its source text, such as one with escapes.
func (b *Builder) Aside(at int, text string, style Style) {
	b.Scalar(at, 0, style)
	b.decodedTexts = b.lastNode().storeDecoded(b.decodedTexts, text)
}

func (b *Builder) lastNode() *node { return &b.nodes[len(b.nodes)-1] }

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
	b.draft = Tree{line: line, nodes: b.nodes, text: unsafe.String(unsafe.SliceData(data), len(data))}
	if len(b.decodedTexts)+len(b.sharedMaps) > 0 {
		b.draft.extra = &extra{decodedTexts: slices.Clone(b.decodedTexts), sharedMaps: slices.Clone(b.sharedMaps)}
	}

	cuts := b.cuts
	if excess != nil && len(data) <= maxTextToTrim {
		cuts = b.trimDraft(excess)
	}

	// The draft only borrows its text and nodes, so copy both.
	t := b.arena.newTree()
	*t = b.draft
	t.copyTextWithout(cuts, b.arena.newBuffer(t.lengthWithout(cuts)))
	t.nodes = b.shapes.intern(t.nodes)
	t.resetCheckpoints()
	return t
}

// trimDraft removes the nodes that excess chooses, and returns the cuts that are still to be made.
func (b *Builder) trimDraft(excess Excess) []cut {
	// A block scalar can be read only after its indentation is cut, so make the scanner's cuts first.
	b.scratch = slices.Grow(b.scratch[:0], len(b.draft.text))
	b.draft.copyTextWithout(b.cuts, b.scratch)

	drop, replace, ok := excess(&b.draft)
	b.draft.trimmed = ok
	return b.draft.dropAndReplace(drop, replace)
}
