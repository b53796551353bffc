package tree

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Tree is one immutable document, without comments, aliases and merge keys. Its nodes are numbered
// depth first, and 0 is the root. A map is followed by its keys and values in turn, and a list by its
// items.
type Tree struct {
	text  string
	nodes []node
	jumps []jump
	// inlineJumps backs jumps, since most trees have at most one.
	inlineJumps [1]jump
	// trimmed is true if the nodes that nobody reads were dropped while the tree was built.
	trimmed bool
	// line is the line of the first byte of text, counted from 1, or 0 if the text is in no file.
	line  int
	extra *extra
}

// extra has the data that few documents need.
type extra struct {
	decodedTexts []string
	tags         map[int]string
	// positions is set instead of a source text, for a tree that came from the YAML parser.
	positions []Place
	repeats   map[int][]Repeat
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

// node is a map, list or scalar. To keep it small, at and length have several meanings.
type node struct {
	// at is the byte offset in the text, including an opening quote. In a tree without source text, it
	// is an index into positions.
	at uint32
	// length is that of a scalar without its quotes. For a decoded scalar it is an index into
	// decodedTexts, and for a shared map an index into sharedMaps.
	length uint32
	// size counts the nodes of the subtree, including this one.
	size  uint32
	kind  Kind
	style Style
}

// isDecoded reports whether a scalar's value is stored in decodedTexts, and not in the source text.
func (n *node) isDecoded() bool { return n.style&decoded != 0 }

// jump keeps positions right where source text was cut out to save memory. Nodes from offset at on are
// lines further down in the file, and those on the same line are columns further right.
type jump struct {
	at, lines uint32
	columns   int32
}

// Kind is the type of a node.
type Kind uint8

// The kinds.
const (
	Map Kind = iota + 1
	List
	Scalar
	// sharedMap is a map that is stored as a separate tree, which documents share.
	sharedMap
)

// Style says how a node is written. Styles can be combined.
type Style uint8

// The styles.
const (
	Single Style = 1 << iota
	Double
	Literal
	Folded
	Flow
	Tagged
	Anchored
	// decoded marks a scalar whose value is not a substring of the text. Its length is an index into
	// decodedTexts.
	decoded
)

// Quoted are the styles in which a scalar is always a string.
const Quoted = Single | Double | Literal | Folded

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
func (t *Tree) Next(i int) int { return i + int(t.nodes[i].size) }

// Empty reports whether a map or list has no entries.
func (t *Tree) Empty(i int) bool { return t.nodes[i].size == 1 && t.nodes[i].kind != sharedMap }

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
	if t.nodes[i].size > 2*maxKeys && t.extra != nil && t.extra.keys != nil {
		value, ok = t.extra.keys.forMap(t, i)[key]
		return value, ok
	}
	for k, end := i+1, t.Next(i); k < end; k = t.Next(k + 1) {
		if n := &t.nodes[k]; (int(n.length) == len(key) || n.isDecoded()) && t.Text(k) == key { // the length is cheaper
			return k + 1, true
		}
	}
	return 0, false
}

// Text returns the value of a scalar, or "" for another node.
func (t *Tree) Text(i int) string {
	n := &t.nodes[i]
	from := n.at
	switch {
	case n.kind != Scalar:
		return ""
	case n.isDecoded():
		return t.extra.decodedTexts[n.length]
	case n.style&(Single|Double) != 0:
		from++
	case n.style&Literal != 0:
		// The value starts on the line after the "|".
		from += uint32(strings.IndexByte(t.text[n.at:], '\n')) + 1
	}
	return t.text[from : from+n.length]
}

// Tag returns the short YAML tag of node i, for example "!!int".
func (t *Tree) Tag(i int) string {
	if t.extra != nil && t.extra.tags[i] != "" {
		return t.extra.tags[i]
	}
	switch {
	case t.Kind(i) == Map:
		return "!!map"
	case t.Kind(i) == List:
		return "!!seq"
	case t.nodes[i].style&Quoted != 0:
		return "!!str"
	}
	return plainTag(t.Text(i))
}

// plainTag returns the tag of an unquoted scalar. It decides the common cases itself, and asks the slow
// parser about the rest.
func plainTag(text string) string {
	if isNull(text) {
		return "!!null"
	}
	first := text[0]
	startsNonzeroDigit := '1' <= first && first <= '9'
	switch {
	case first > '9' && (len(text) > len("false") || strings.IndexByte("<~tTfFyYnNoO", first) < 0):
		return "!!str" // This is a word that cannot be a boolean, null or "<<".
	case startsNonzeroDigit && len(text) < 10 && strings.Trim(text, "0123456789") == "":
		return "!!int"
	case startsNonzeroDigit && !strings.ContainsAny(text, "-:") && (strings.Count(text, ".") > 1 || strings.ContainsAny(text, "abcdf")):
		return "!!str" // This is a version or a hash. A timestamp would have "-" or ":".
	}
	return (&yaml.Node{Kind: yaml.ScalarNode, Value: text}).ShortTag()
}

func isNull(text string) bool {
	switch text {
	case "", "~", "null", "Null", "NULL":
		return true
	}
	return false
}

// Null reports whether node i is null.
func (t *Tree) Null(i int) bool {
	n := &t.nodes[i]
	if t.extra != nil && t.extra.tags[i] != "" {
		return t.extra.tags[i] == "!!null"
	}
	return n.kind == Scalar && n.style&Quoted == 0 && isNull(t.Text(i))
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
