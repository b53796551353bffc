// Package tree holds YAML and JSON documents compactly: one flat list of places
// over the text that they were read from. The places hold no pointers, so that
// a hundred thousand documents cost little more than their text.
package tree

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Tree is one document, without comments, aliases and merge keys. It is
// immutable. Its places are numbered depth first from 0, the root: a map is
// followed by its keys, each with its value behind it, a list by its items.
type Tree struct {
	text  string
	nodes []node
	jumps []jump
	// one is room for jumps: most trees have no more.
	one [1]jump
	// trimmed is set when an Excess was asked what to leave out, and knew.
	trimmed bool
	// line of the first byte of text, counted from 1; 0 if it is in no file.
	line  int
	extra *extra
}

// extra is what few documents have.
type extra struct {
	texts   []string
	tags    map[int]string
	places  []Place
	repeats map[int][]Repeat
	// keys is nil unless a map has too many keys to search one by one.
	keys *keyIndex
	// trees are folded maps. Such a tree knows its place in its parent.
	trees  []*Tree
	parent *Tree
	place  int
}

// node is one place. A scalar begins at a byte of the text, with its quotes, and
// has a length, without them.
type node struct {
	at, length uint32
	// size counts the places of the subtree, this one included.
	size  uint32
	kind  Kind
	style Style
}

// jump tells what is left out of the text before a byte: whole lines, and how
// far the rest of the line that it stands on has moved.
type jump struct {
	at, lines uint32
	columns   int32
}

// Kind of a place.
type Kind uint8

// The kinds.
const (
	Map Kind = iota + 1
	List
	Scalar
	// folded maps are trees of their own, which documents share.
	folded
)

// Style says how a place is written. Styles can be combined.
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
	// aside texts are not written as they read: length is their number.
	aside
)

// Quoted styles are those of strings whatever stands there.
const Quoted = Single | Double | Literal | Folded

// Place is a line and column, counted from 1; zero where there is none.
type Place struct{ Line, Column int }

// Repeat is a key that stands twice in one map.
type Repeat struct {
	Key           string
	First, Second Place
}

// Mentions reports whether a text stands in the document.
func (t *Tree) Mentions(text string) bool {
	return strings.Contains(t.text, text) ||
		t.extra != nil && slices.ContainsFunc(t.extra.texts, func(s string) bool { return strings.Contains(s, text) })
}

// Trimmed reports whether the tree was made without its excess.
func (t *Tree) Trimmed() bool { return t.trimmed }

// Kind of a place.
func (t *Tree) Kind(i int) Kind {
	if k := t.nodes[i].kind; k != folded {
		return k
	}
	return Map
}

// Style of a place.
func (t *Tree) Style(i int) Style { return t.nodes[i].style &^ aside }

// Next is the place after the subtree.
func (t *Tree) Next(i int) int { return i + int(t.nodes[i].size) }

// Empty reports whether a map or list has nothing in it.
func (t *Tree) Empty(i int) bool { return t.nodes[i].size == 1 && t.nodes[i].kind != folded }

// Root is the path of the root, "" unless Unfold made the tree.
func (t *Tree) Root() string {
	if t.extra == nil || t.extra.parent == nil {
		return ""
	}
	return t.extra.parent.Path(t.extra.place)
}

// Child finds the value of a key of a map.
func (t *Tree) Child(i int, key string) (value int, ok bool) {
	if t.nodes[i].kind != Map {
		return 0, false
	}
	if t.nodes[i].size > 2*maxKeys && t.extra != nil && t.extra.keys != nil {
		value, ok = t.extra.keys.of(t, i)[key]
		return value, ok
	}
	for k, end := i+1, t.Next(i); k < end; k = t.Next(k + 1) {
		if n := &t.nodes[k]; (int(n.length) == len(key) || n.style&aside != 0) && t.Text(k) == key {
			return k + 1, true
		}
	}
	return 0, false
}

// Text of a scalar as it reads, "" for others.
func (t *Tree) Text(i int) string {
	n := &t.nodes[i]
	from := n.at
	switch {
	case n.kind != Scalar:
		return ""
	case n.style&aside != 0:
		return t.extra.texts[n.length]
	case n.style&(Single|Double) != 0:
		from++
	case n.style&Literal != 0:
		// The indicator stands alone at the end of its line.
		from += uint32(strings.IndexByte(t.text[n.at:], '\n')) + 1
	}
	return t.text[from : from+n.length]
}

// Tag is the short tag of a place, for example "!!int".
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

// plainTag is the tag of a scalar without quotes. Most are words that can be
// nothing else than strings; the parser knows about the others.
func plainTag(text string) string {
	if isNull(text) {
		return "!!null"
	}
	switch b := text[0]; {
	case b > '9' && (len(text) > len("false") || strings.IndexByte("<~tTfFyYnNoO", b) < 0):
		return "!!str"
	case '1' <= b && b <= '9' && len(text) < 10 && strings.Trim(text, "0123456789") == "":
		return "!!int"
	case '1' <= b && b <= '9' && !strings.ContainsAny(text, "-:") && (strings.Count(text, ".") > 1 || strings.ContainsAny(text, "abcdf")):
		return "!!str" // versions and hashes; dates and times have the signs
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

// Null reports whether a place holds null.
func (t *Tree) Null(i int) bool {
	n := &t.nodes[i]
	if t.extra != nil && t.extra.tags[i] != "" {
		return t.extra.tags[i] == "!!null"
	}
	return n.kind == Scalar && n.style&Quoted == 0 && isNull(t.Text(i))
}

// Repeats lists the keys that stand twice in a map.
func (t *Tree) Repeats(i int) []Repeat {
	if t.extra == nil {
		return nil
	}
	return t.extra.repeats[i]
}

// Repeated reports whether a key stands twice in any map.
func (t *Tree) Repeated() bool { return t.extra != nil && len(t.extra.repeats) > 0 }
