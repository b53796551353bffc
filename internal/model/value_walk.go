package model

import (
	"iter"
	"slices"
)

// Walk iterates over v and every value below it, in file order. The key is empty for v and for the items of a list.
func (v Value) Walk() iter.Seq2[string, Value] {
	return func(yield func(string, Value) bool) { v.walk("", yield) }
}

func (v Value) walk(key string, yield func(string, Value) bool) bool {
	if !yield(key, v) {
		return false
	}
	for key, field := range v.Fields() {
		if !field.walk(key, yield) {
			return false
		}
	}
	return !slices.ContainsFunc(v.Items(), func(item Value) bool { return !item.walk("", yield) })
}

// Any reports whether v or a value below it matches. The keys are those of Walk.
func (v Value) Any(matches func(key string, v Value) bool) bool {
	return !v.walk("", func(key string, v Value) bool { return !matches(key, v) })
}

// Children returns the items of a list, or the values of a mapping.
func (v Value) Children() []Value {
	children := v.Items()
	for _, field := range v.Fields() {
		children = append(children, field)
	}
	return children
}
