package diff

import (
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// StepKind says how a step finds its value.
type StepKind int

const (
	// ByField finds a field of a map.
	ByField StepKind = iota
	// ByKey finds an item of a list at any position, since webhooks and controllers add their own.
	ByKey
	// ByIndex finds an item by its position.
	ByIndex
)

// Step leads to a field of a map or to an item of a list.
type Step struct {
	Kind StepKind
	// Name is the field. For ByKey it is the key field of the item, and Value is that field's text.
	Name, Value string
	Index       int
}

// Into returns the field or item of v that the step leads to. The result is absent if there is none.
func (s Step) Into(v model.Value) model.Value {
	if s.Kind == ByField {
		return v.Find(s.Name)
	}
	for i, item := range v.Items() {
		if s.Kind == ByIndex && i == s.Index {
			return item
		}
		if s.Kind == ByKey && item.Find(s.Name).Text() == s.Value {
			return item
		}
	}
	return model.Value{}
}

// Path leads from the root of an object to one of its values.
type Path []Step

// PathOf leads through fields of maps.
func PathOf(keys ...string) Path {
	path := make(Path, len(keys))
	for i, key := range keys {
		path[i].Name = key
	}
	return path
}

// In returns the value at the path in any version of the object.
func (p Path) In(v model.Value) model.Value {
	for _, s := range p {
		v = s.Into(v)
	}
	return v
}

// Keys has the names of the fields, and "*" for each item of a list.
func (p Path) Keys() []string {
	keys := make([]string, len(p))
	for i, s := range p {
		keys[i] = "*"
		if s.Kind == ByField {
			keys[i] = s.Name
		}
	}
	return keys
}

// String spells the path as in spec.variables[region].value.
func (p Path) String() string {
	var text string
	for _, s := range p {
		switch s.Kind {
		case ByField:
			text = tree.Join(text, s.Name)
		case ByKey:
			text += "[" + s.Value + "]"
		case ByIndex:
			text += "[" + strconv.Itoa(s.Index) + "]"
		}
	}
	return text
}
