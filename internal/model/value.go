package model

import (
	"iter"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Value is a node in an object's YAML tree. The zero Value is absent, and every method works on it, so
// a path can be followed without checks in between. Trees hold no aliases or merge keys, because the
// readers resolve them first.
type Value struct {
	tree *tree.Tree
	// node is an index in the tree, whose nodes are numbered depth first. So the first child of a map or
	// list is node+1, and tree.Next skips a subtree to reach the next sibling.
	node int32
	// For an absent value, node is the last ancestor that exists, and missingKeys is the path from
	// there.
	absent      bool
	missingKeys string
}

// rootNode is the index of the root in every tree.
const rootNode = 0

// NewValue returns a copy of a yaml.Node as a Value, or of its content if it is a document node. The
// node must hold no aliases.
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
	return ValueOf(tree.FromNode(node))
}

// ValueOf is the root of a tree.
func ValueOf(t *tree.Tree) Value { return Value{tree: t} }

// Alone returns the value as the root of its own tree, so that paths are relative to it.
func (v Value) Alone() Value {
	if !v.Present() || v.node == rootNode {
		return v
	}
	return ValueOf(v.tree.Sub(int(v.node)))
}

// Node returns a copy of the value as a yaml.Node, or nil if it is absent.
func (v Value) Node() *yaml.Node {
	if !v.Present() {
		return nil
	}
	return v.tree.Node(int(v.node))
}

// Present reports whether the value is in the document, even if it is null.
func (v Value) Present() bool { return v.tree != nil && !v.absent }

// Null reports whether the value is present and null: `null`, `~` or nothing.
func (v Value) Null() bool { return v.Present() && v.tree.Null(int(v.node)) }

// Exists reports whether the value is present and not null.
func (v Value) Exists() bool { return v.Present() && !v.tree.Null(int(v.node)) }

// Path is the dotted path from the object's root, list items as [i].
func (v Value) Path() string {
	path := ""
	if v.tree != nil {
		path = v.tree.Path(int(v.node))
	}
	if v.absent {
		for key := range strings.SplitSeq(v.missingKeys, missingSeparator) {
			path = tree.Join(path, key)
		}
	}
	return path
}

// missingSeparator separates the keys in missingKeys. The real path is built only on demand, because
// few callers need it.
const missingSeparator = "\x00"

func (v Value) absentChild(keys []string) Value {
	missing := strings.Join(keys, missingSeparator)
	if v.absent {
		missing = v.missingKeys + missingSeparator + missing
	}
	v.absent = true
	v.missingKeys = missing
	return v
}

// Get follows the keys through nested mappings. If one is missing, the result is absent.
func (v Value) Get(keys ...string) Value {
	v, n := v.follow(keys)
	if n < len(keys) {
		return v.absentChild(keys[n:])
	}
	return v
}

// Find is a faster Get for callers that do not need the Path of an absent result.
func (v Value) Find(keys ...string) Value {
	v, n := v.follow(keys)
	if n < len(keys) {
		return Value{}
	}
	return v
}

// follow follows the keys as far as they exist. It returns the last value, and the number of keys
// followed.
func (v Value) follow(keys []string) (last Value, n int) {
	if !v.Present() {
		return v, 0
	}
	t, at := v.tree, int(v.node)
	for i, key := range keys {
		if shared := t.Unfold(at); shared != nil { // as in Value.unfolded
			t, at = shared, rootNode
		}
		child, ok := t.Child(at, key)
		if !ok {
			return Value{tree: t, node: int32(at)}, i
		}
		at = child
	}
	return Value{tree: t, node: int32(at)}, len(keys)
}

// unfolded returns a value whose children can be read. Many objects have the same fieldsV1 in their
// managedFields, so such a map is stored once, in a tree of its own, and v is then only a link to it.
func (v Value) unfolded() Value {
	if t := v.tree.Unfold(int(v.node)); t != nil {
		return ValueOf(t)
	}
	return v
}

// Mentions reports whether the text occurs anywhere in the source of the value's document.
func (v Value) Mentions(text string) bool { return v.Present() && v.tree.Mentions(text) }

// Items returns the elements of a list, nil for anything else.
func (v Value) Items() []Value {
	if !v.IsList() {
		return nil
	}
	n := 0
	for i, end := int(v.node)+1, v.tree.Next(int(v.node)); i < end; i = v.tree.Next(i) {
		n++
	}
	out := make([]Value, 0, n)
	for i, end := int(v.node)+1, v.tree.Next(int(v.node)); i < end; i = v.tree.Next(i) {
		out = append(out, Value{tree: v.tree, node: int32(i)})
	}
	return out
}

// ItemWith returns the first item of a list whose field has the text, such as the entry with a name. It is absent
// if there is none.
func (v Value) ItemWith(field, text string) Value {
	item, _ := lists.Find(v.Items(), func(item Value) bool { return item.Find(field).Text() == text })
	return item
}

// Fields iterates over the entries of a mapping in file order.
func (v Value) Fields() iter.Seq2[string, Value] {
	return func(yield func(string, Value) bool) {
		if !v.IsMap() {
			return
		}
		v = v.unfolded()
		// The children of a map alternate: k is a key, and k+1 its value.
		for k, end := int(v.node)+1, v.tree.Next(int(v.node)); k < end; k = v.tree.Next(k + 1) {
			if !yield(v.tree.Text(k), Value{tree: v.tree, node: int32(k + 1)}) {
				return
			}
		}
	}
}

// Keys lists the keys of mappings, each once, in the order in which they occur.
func Keys(mappings ...Value) []string {
	var keys []string
	for _, m := range mappings {
		for key := range m.Fields() {
			keys = append(keys, key)
		}
	}
	return lists.Distinct(keys)
}

// TextMap returns the texts of a mapping's values, such as labels.
func (v Value) TextMap() map[string]string {
	texts := map[string]string{}
	for key, field := range v.Fields() {
		texts[key] = field.Text()
	}
	return texts
}

func (v Value) hasKind(kind tree.Kind) bool { return v.Present() && v.tree.Kind(int(v.node)) == kind }

// IsMap reports whether the value is a mapping.
func (v Value) IsMap() bool { return v.hasKind(tree.Map) }

// IsList reports whether the value is a list.
func (v Value) IsList() bool { return v.hasKind(tree.List) }

// IsScalar reports whether the value is a scalar, null included.
func (v Value) IsScalar() bool { return v.hasKind(tree.Scalar) }

// Blank reports whether the value is absent, null, or an empty mapping or list.
func (v Value) Blank() bool {
	return !v.Exists() || !v.IsScalar() && v.tree.Empty(int(v.node))
}

// Repeated reports whether the document has a duplicate key anywhere.
func (v Value) Repeated() bool { return v.Present() && v.tree.Repeated() }

// Repeats returns the duplicate keys of this mapping.
func (v Value) Repeats() []tree.Repeat {
	if !v.Present() {
		return nil
	}
	return v.tree.Repeats(int(v.node))
}

// Line returns the line of the value in its file, counted from 1, or 0 if it is absent.
func (v Value) Line() int { return v.position().Line }

// Column returns the column of the value, counted from 1, or 0 if it is absent.
func (v Value) Column() int { return v.position().Column }

func (v Value) position() tree.Place {
	if !v.Present() {
		return tree.Place{}
	}
	return v.tree.Position(int(v.node))
}
