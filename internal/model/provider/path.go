package provider

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// step is a map key, or a list index in decimal.
type step struct {
	name    string
	isIndex bool
}

// path leads to one value. Keys may contain dots, so it is not a string.
type path []step

func (p path) with(s step) path { return append(slices.Clip(p), s) }

// format writes the path below root as findings show it, such as spec.files[0].path.
func (p path) format(root string) string {
	for _, s := range p {
		if s.isIndex {
			root += "[" + s.name + "]"
		} else {
			root = tree.Join(root, s.name)
		}
	}
	return root
}

func (p path) equals(field []string) bool {
	return slices.EqualFunc(p, field, func(s step, name string) bool { return name == "*" || name == s.name })
}

func (p path) isOneOf(fields []string) bool {
	return slices.ContainsFunc(fields, func(field string) bool { return p.equals(splitField(field)) })
}

// within reports whether the path is one of the fields, or below one.
func (p path) within(fields ...string) bool {
	return slices.ContainsFunc(fields, func(field string) bool {
		names := splitField(field)
		return len(p) >= len(names) && p[:len(names)].equals(names)
	})
}

// isParentOf reports whether other lies below the path.
func (p path) isParentOf(other path) bool {
	return len(other) > len(p) && slices.Equal(other[:len(p)], p)
}

// valueIn returns the value at the path, or nil if it is absent.
func (p path) valueIn(v any) any {
	for _, s := range p {
		items, _ := v.([]any)
		section, _ := v.(Object)
		v = section[s.name]
		if i, err := strconv.Atoi(s.name); err == nil && s.isIndex && i < len(items) {
			v = items[i]
		}
	}
	return v
}

func splitField(field string) []string { return strings.Split(field, ".") }

// valueAt returns the value at a dotted path, or nil if it is absent.
func valueAt(v any, field string) any {
	for name := range strings.SplitSeq(field, ".") {
		parent, _ := v.(Object)
		v = parent[name]
	}
	return v
}

func stringAt(v any, field string) string {
	s, _ := valueAt(v, field).(string)
	return s
}

// updateField replaces each value at a field path with the result of change. Nil means absent, as the
// argument and as the result. Parents are created as needed, unless their name ends in "?".
// It edits v in place and returns it, or returns a new map if v was absent.
func updateField(v any, field []string, change func(any) any) any {
	if len(field) == 0 {
		return change(v)
	}
	if field[0] == "*" {
		updateChildren(v, field[1:], change)
		return v
	}

	parent, isMap := v.(Object)
	name, optional := strings.CutSuffix(field[0], "?")
	if v != nil && !isMap || optional && parent[name] == nil {
		return v
	}
	switch child := updateField(parent[name], field[1:], change); {
	case child == nil:
		delete(parent, name)
	case parent == nil:
		return Object{name: child}
	default:
		parent[name] = child
	}
	return v
}

// updateChildren calls updateField for each item of a list, or each value of a map.
func updateChildren(v any, field []string, change func(any) any) {
	items, _ := v.([]any)
	for i := range items {
		items[i] = updateField(items[i], field, change)
	}
	parent, _ := v.(Object)
	for key := range parent {
		parent[key] = updateField(parent[key], field, change)
	}
}

func setField(o Object, field string, value any) {
	updateField(o, splitField(field), func(any) any { return clone(value) })
}

// clone copies a value without its null fields, which the API server drops. All
// numbers become float64, so that YAML, JSON and defaults compare equal.
func clone(v any) any {
	switch v := v.(type) {
	case Object:
		out := make(Object, len(v))
		for key, field := range v {
			if field != nil {
				out[key] = clone(field)
			}
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = clone(item)
		}
		return out
	case int64:
		return float64(v)
	}
	return v
}

// isZero reports whether a value is absent, empty, false or 0. Go decodes all of these alike.
func isZero(v any) bool {
	switch v := v.(type) {
	case Object:
		return len(v) == 0
	case []any:
		return len(v) == 0
	}
	return v == nil || v == "" || v == false || v == 0.0
}

func joinFields(parent, child string) string { return strings.Trim(parent+"."+child, ".") }
