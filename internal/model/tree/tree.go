package tree

import (
	"slices"
	"strings"
)

// Tree is one immutable YAML or JSON document, without comments, aliases and merge keys. It is a flat
// list of nodes that point into the source text, numbered depth first. For `{a: [x, y], b: z}`:
//
//	index  0    1  2     3  4  5  6
//	node   map  a  list  x  y  b  z
//	Next   7    2  5     4  5  6  7
//
// So the value of the key k is k+1, and the following key is Next(k+1).
type Tree struct {
	text           string
	nodes          []node
	positionShifts []positionShift
	// inlineShifts backs positionShifts, since most trees have at most one.
	inlineShifts [1]positionShift
	// trimmed is true if the nodes that nobody reads were dropped while the tree was built.
	trimmed bool
	// line is the line of the first byte of text, counted from 1, or 0 if the text is in no file.
	line  int
	extra *extra
}

// extra has the data that few documents need.
type extra struct {
	// decodedTexts has the scalars that are no substring of the text, such as those with escapes.
	decodedTexts []string
	// tags has the YAML tags that do not follow from the text, by node index.
	tags map[int]string
	// positions is set instead of a source text, for a tree that came from the YAML parser.
	positions []Place
	// repeats has the duplicate keys of each map, by node index.
	repeats map[int][]Repeat
	// kubectlValues has what kubectl reads in place of some nodes, by node index.
	kubectlValues map[int]*Tree
	// keys is nil unless a map has too many keys to search one by one.
	keys *keyIndex
	// checkpoints is nil unless the text is long.
	checkpoints *checkpoints
	// sharedMaps are the trees of the nodes of kind sharedMap. Unfold sets the parent of such a tree.
	sharedMaps   []*Tree
	parent       *Tree
	nodeInParent int
}

// lacksSourceText reports whether the tree came from the YAML parser, and so stores its positions.
func (t *Tree) lacksSourceText() bool { return t.extra != nil && t.extra.positions != nil }

// isSharedMap reports whether the tree is a part of a document, as Unfold returns it.
func (t *Tree) isSharedMap() bool { return t.extra != nil && t.extra.parent != nil }

// Place is a line and column, counted from 1. Zero means unknown.
type Place struct{ Line, Column int }

// Repeat is a key that appears twice in one map.
type Repeat struct {
	Key           string
	First, Second Place
}

// Mentions reports whether the text occurs anywhere in the document.
func (t *Tree) Mentions(text string) bool {
	return strings.Contains(t.text, text) ||
		t.extra != nil && slices.ContainsFunc(t.extra.decodedTexts, func(s string) bool { return strings.Contains(s, text) })
}

// Trimmed reports whether the nodes that nobody reads were dropped while the tree was built.
func (t *Tree) Trimmed() bool { return t.trimmed }

// Kind returns the type of node i.
func (t *Tree) Kind(i int) Kind {
	if k := t.nodes[i].kind; k != sharedMap {
		return k
	}
	return Map
}

// Style returns how node i is written.
func (t *Tree) Style(i int) Style { return t.nodes[i].style &^ decoded }

// Next returns the index of the first node after the subtree of node i.
func (t *Tree) Next(i int) int { return i + int(t.nodes[i].subtreeSize) }

// Empty reports whether a map or list has no entries.
func (t *Tree) Empty(i int) bool { return t.nodes[i].subtreeSize == 1 && t.nodes[i].kind != sharedMap }

// Root returns the path of a shared map's tree (see Unfold) in its document, or "" for another tree.
func (t *Tree) Root() string {
	if !t.isSharedMap() {
		return ""
	}
	return t.extra.parent.Path(t.extra.nodeInParent)
}

// Child returns the index of the value for a key of the map i.
func (t *Tree) Child(i int, key string) (value int, ok bool) {
	if t.nodes[i].kind != Map {
		return 0, false
	}
	mayHaveManyKeys := t.nodes[i].subtreeSize > 2*maxKeys // an entry has at least two nodes
	if mayHaveManyKeys && t.extra != nil && t.extra.keys != nil {
		value, ok = t.extra.keys.forMap(t, i)[key]
		return value, ok
	}
	for k, end := i+1, t.Next(i); k < end; k = t.Next(k + 1) {
		n := &t.nodes[k]
		lengthMayMatch := int(n.length) == len(key) || n.isDecoded() // cheaper than comparing the text
		if lengthMayMatch && t.Text(k) == key {
			return k + 1, true
		}
	}
	return 0, false
}

// Text returns the value of a scalar, or "" for another node.
func (t *Tree) Text(i int) string {
	n := &t.nodes[i]
	from := n.offset
	switch {
	case n.kind != Scalar:
		return ""
	case n.isDecoded():
		return t.extra.decodedTexts[n.decodedIndex()]
	case n.style&(Single|Double) != 0:
		from++
	case n.style&Literal != 0:
		// The value starts on the line after the "|".
		from += uint32(strings.IndexByte(t.text[n.offset:], '\n')) + 1
	}
	return t.text[from : from+n.length]
}

// Repeats returns the duplicate keys of the map i.
func (t *Tree) Repeats(i int) []Repeat {
	if t.extra == nil {
		return nil
	}
	return t.extra.repeats[i]
}

// Repeated reports whether any map has a duplicate key.
func (t *Tree) Repeated() bool { return t.extra != nil && len(t.extra.repeats) > 0 }
