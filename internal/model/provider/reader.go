package provider

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Reader returns a part of an object by its path, nil if it is absent.
type Reader = func(path ...string) any

// valuesAt returns all values at a field path in which "*" stands for any key or list item.
func valuesAt(read Reader, field string) []fieldValue {
	// Only the part before the first "*" is decoded.
	fixed, _, _ := strings.Cut(field, ".*")
	start := splitField(fixed)
	at := lists.Map(start, func(name string) step { return step{name: name} })
	return descend(read(start...), at, splitField(field)[len(start):])
}

// descend follows the remaining keys from v, which is the value at the path at.
func descend(v any, at path, remaining []string) []fieldValue {
	switch {
	case v == nil:
		return nil
	case len(remaining) == 0:
		return []fieldValue{{field: at.format(""), value: v}}
	}

	fields, _ := v.(Object)
	if remaining[0] != "*" {
		return descend(fields[remaining[0]], at.with(step{name: remaining[0]}), remaining[1:])
	}

	var out []fieldValue
	items, _ := v.([]any)
	for i, item := range items {
		out = append(out, descend(item, at.with(step{name: strconv.Itoa(i), isIndex: true}), remaining[1:])...)
	}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		out = append(out, descend(fields[key], at.with(step{name: key}), remaining[1:])...)
	}
	return out
}

// fieldValue is a value with the path at which it was found.
type fieldValue struct {
	field string
	value any
}

// name returns the name in a reference, which is either a string or a map with a name.
func (v fieldValue) name() string {
	if name, ok := v.value.(string); ok {
		return name
	}
	return stringAt(v.value, "name")
}
