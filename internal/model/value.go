package model

import (
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Value is a place in an object's YAML tree. The zero Value stands for an
// absent place; every method works on it, so paths can be followed without
// tests in between. Trees hold no aliases and no merge keys: sources resolve
// them, within a budget, before objects are made.
type Value struct {
	tree *tree.Tree
	at   int32
	// absent values have the path of the place at, and then missing.
	absent  bool
	missing string
}

// NewValue copies a tree of the YAML library; a document node stands for its
// content. The tree must hold no aliases.
func NewValue(node *yaml.Node) Value {
	if node != nil && node.Kind == yaml.DocumentNode {
		if len(node.Content) == 0 {
			return Value{}
		}
		node = node.Content[0]
	}
	if node == nil {
		return Value{}
	}
	return ValueOf(tree.FromNode(node, nil))
}

// ValueOf is the root of a tree.
func ValueOf(t *tree.Tree) Value { return Value{tree: t} }

// Alone is the value without what is around it: its path begins anew.
func (v Value) Alone() Value {
	if !v.Present() || v.at == 0 {
		return v
	}
	return ValueOf(v.tree.Sub(int(v.at)))
}

// Replacement is a string that is to stand in place of a scalar.
type Replacement struct {
	Value
	By string
}

// Trim returns the object at the root without some entries of its maps, and with
// some scalars replaced. Objects that are trimmed one after the other can share
// their shapes; nil for one alone.
func (v Value) Trim(drop []Value, replace []Replacement, shared *tree.Shapes) Value {
	if len(drop)+len(replace) == 0 {
		return v
	}
	places, texts := Excess(drop, replace)
	return ValueOf(v.tree.Trim(places, texts, shared))
}

// Trimmed reports whether the document was parsed without its excess.
func (v Value) Trimmed() bool { return v.tree != nil && v.tree.Trimmed() }

// Excess says what Trim does to the places of a tree.
func Excess(drop []Value, replace []Replacement) (places []int, texts []tree.Replacement) {
	for _, d := range drop {
		places = append(places, int(d.at))
	}
	for _, r := range replace {
		texts = append(texts, tree.Replacement{Place: int(r.at), Text: r.By})
	}
	slices.Sort(places)
	slices.SortFunc(texts, func(a, b tree.Replacement) int { return a.Place - b.Place })
	return places, texts
}

// Node returns a copy of the place as a tree of the YAML library, nil when
// absent.
func (v Value) Node() *yaml.Node {
	if !v.Present() {
		return nil
	}
	return v.tree.Node(int(v.at))
}

// Present reports whether the place is there, also as null.
func (v Value) Present() bool { return v.tree != nil && !v.absent }

// Null reports whether the place is there and null (`null`, `~` or nothing).
func (v Value) Null() bool { return v.Present() && v.tree.Null(int(v.at)) }

// Exists reports whether the place is there and not null.
func (v Value) Exists() bool { return v.Present() && !v.tree.Null(int(v.at)) }

// Path is the dotted path from the object's root, list items as [i].
func (v Value) Path() string {
	path := ""
	if v.tree != nil {
		path = v.tree.Path(int(v.at))
	}
	if v.absent {
		for key := range strings.SplitSeq(v.missing, missingSeparator) {
			path = tree.Join(path, key)
		}
	}
	return path
}

// missingSeparator stands between the keys of an absent value. Paths are made
// only when somebody asks: most values are looked at and forgotten.
const missingSeparator = "\x00"

func (v Value) without(keys []string) Value {
	missing := strings.Join(keys, missingSeparator)
	if v.absent {
		missing = v.missing + missingSeparator + missing
	}
	v.absent, v.missing = true, missing
	return v
}

// Get follows keys into mappings; absent steps give an absent Value.
func (v Value) Get(keys ...string) Value {
	v, n := v.follow(keys)
	if n < len(keys) {
		return v.without(keys[n:])
	}
	return v
}

// Find is Get for callers that do not ask what is absent for its path: it is the
// zero Value, which costs nothing.
func (v Value) Find(keys ...string) Value {
	v, n := v.follow(keys)
	if n < len(keys) {
		return Value{}
	}
	return v
}

// follow returns how many of the keys are there, and the last value.
func (v Value) follow(keys []string) (last Value, n int) {
	if !v.Present() {
		return v, 0
	}
	t, at := v.tree, int(v.at)
	for i, key := range keys {
		if folded := t.Unfold(at); folded != nil {
			t, at = folded, 0
		}
		child, ok := t.Child(at, key)
		if !ok {
			return Value{tree: t, at: int32(at)}, i
		}
		at = child
	}
	return Value{tree: t, at: int32(at)}, len(keys)
}

// unfolded opens a map that is kept as text.
func (v Value) unfolded() Value {
	if t := v.tree.Unfold(int(v.at)); t != nil {
		return ValueOf(t)
	}
	return v
}

// Mentions reports whether a text stands anywhere in the document of the value, be
// it in a key, in a value or between them.
func (v Value) Mentions(text string) bool { return v.Present() && v.tree.Mentions(text) }

// Items returns the elements of a list, nil for anything else.
func (v Value) Items() []Value {
	if !v.IsList() {
		return nil
	}
	n := 0
	for i, end := int(v.at)+1, v.tree.Next(int(v.at)); i < end; i = v.tree.Next(i) {
		n++
	}
	out := make([]Value, 0, n)
	for i, end := int(v.at)+1, v.tree.Next(int(v.at)); i < end; i = v.tree.Next(i) {
		out = append(out, Value{tree: v.tree, at: int32(i)})
	}
	return out
}

// Fields iterates over the entries of a mapping in file order.
func (v Value) Fields() iter.Seq2[string, Value] {
	return func(yield func(string, Value) bool) {
		if !v.IsMap() {
			return
		}
		v = v.unfolded()
		for k, end := int(v.at)+1, v.tree.Next(int(v.at)); k < end; k = v.tree.Next(k + 1) {
			if !yield(v.tree.Text(k), Value{tree: v.tree, at: int32(k + 1)}) {
				return
			}
		}
	}
}

func (v Value) is(kind tree.Kind) bool { return v.Present() && v.tree.Kind(int(v.at)) == kind }

// IsMap reports whether the value is a mapping.
func (v Value) IsMap() bool { return v.is(tree.Map) }

// IsList reports whether the value is a list.
func (v Value) IsList() bool { return v.is(tree.List) }

// IsScalar reports whether the value is a scalar, null included.
func (v Value) IsScalar() bool { return v.is(tree.Scalar) }

// Blank reports whether the value is absent, null, or an empty mapping or list.
func (v Value) Blank() bool {
	return !v.Exists() || !v.IsScalar() && v.tree.Empty(int(v.at))
}

// Text returns the scalar text as written (after YAML quoting), "" when the
// value is absent, null or no scalar. Versions are compared on this text: an
// unquoted 1.30 is "1.30" here and a float elsewhere.
func (v Value) Text() string {
	if v.Null() {
		return ""
	}
	return v.Written()
}

// Written is Text, but "null" and "~" are what they are.
func (v Value) Written() string {
	if !v.Present() {
		return ""
	}
	return v.tree.Text(int(v.at))
}

// Tag is the YAML type of the value, for example "!!int"; "" when absent.
func (v Value) Tag() string {
	if !v.Present() {
		return ""
	}
	return v.tree.Tag(int(v.at))
}

// Repeated reports whether a key stands twice anywhere in the document.
func (v Value) Repeated() bool { return v.Present() && v.tree.Repeated() }

// Repeats lists the keys that stand twice in a mapping.
func (v Value) Repeats() []tree.Repeat {
	if !v.Present() {
		return nil
	}
	return v.tree.Repeats(int(v.at))
}

// Int returns the integer of an int scalar.
func (v Value) Int() (int, bool) {
	text := v.Text()
	// To Kubernetes a sign after "0o" makes a text.
	if text == "" || v.Tag() != "!!int" || strings.HasPrefix(text, "0o+") || strings.HasPrefix(text, "0o-") {
		return 0, false
	}
	if text == "0" {
		return 0, true
	}
	if n, err := strconv.Atoi(text); err == nil && '1' <= text[0] && text[0] <= '9' {
		return n, true
	}
	var n int
	if err := v.decode(&n); err != nil {
		return 0, false
	}
	return n, true
}

// Count returns the integer of an int scalar, nil when there is none.
func (v Value) Count() *int {
	if n, ok := v.Int(); ok {
		return &n
	}
	return nil
}

// Time returns the time in a text of RFC 3339, in UTC; zero when it is none.
func (v Value) Time() time.Time {
	text := v.Text()
	if text == "" {
		return time.Time{}
	}
	t, _ := time.Parse(time.RFC3339, text)
	return t.UTC()
}

// Bool returns the value of a boolean scalar.
func (v Value) Bool() (value, ok bool) {
	if v.Tag() != "!!bool" {
		return false, false
	}
	if err := v.decode(&value); err != nil {
		return false, false
	}
	return value, true
}

func (v Value) decode(into any) error {
	return (&yaml.Node{Kind: yaml.ScalarNode, Tag: v.Tag(), Value: v.Written()}).Decode(into)
}

// Line and Column of the value in its file, counted from 1; zero when absent.
func (v Value) Line() int { return v.place().Line }

// Column of the value, counted from 1; zero when absent.
func (v Value) Column() int { return v.place().Column }

func (v Value) place() tree.Place {
	if !v.Present() {
		return tree.Place{}
	}
	return v.tree.Position(int(v.at))
}
