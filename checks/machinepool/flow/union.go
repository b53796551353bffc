package flow

import (
	"slices"
	"strconv"
)

// union returns the taints of a value that may be any of list, such as the result of an unknown
// conditional. Each part depends on the inputs of that part in any alternative. A guarantee, such as
// isDigest, holds only if all alternatives give it. Nil entries are skipped.
func union(list ...*Value) *Value {
	list = slices.DeleteFunc(list, func(v *Value) bool { return v == nil })
	switch len(list) {
	case 0:
		return untainted
	case 1:
		return list[0]
	}
	out := &Value{isDigest: true, hasOnlyKnownFields: true}
	for _, v := range list {
		out.hasOnlyKnownFields = out.hasOnlyKnownFields && v.hasOnlyKnownFields
		out.ownTaint = join(out.ownTaint, v.ownTaint)
		out.isList = out.isList || v.isList
		out.mayLackFields = out.mayLackFields || v.mayLackFields
		out.resourcesUncertain = out.resourcesUncertain || v.resourcesUncertain
		out.isDigest = out.isDigest && v.isDigest
		out.resources = appendNew(out.resources, v.resources...)
		out.copiedFrom = appendNew(out.copiedFrom, v.copiedFrom...)
		out.listings = append(out.listings, v.listings...)
		for k, f := range v.fields {
			if out.fields == nil {
				out.fields = map[string]*Value{}
			}
			out.fields[k] = union(out.fields[k], f)
		}
		if v.anyElement != nil {
			out.anyElement = union(out.anyElement, v.anyElement)
		}
	}
	return out.collapsedIfTooLarge()
}

// sizeLimit is the most parts of a Value that are tracked separately.
const sizeLimit = 2000

// collapsedIfTooLarge sets the size of a new value. It collapses a value above sizeLimit into a single taint
// that is at most Maybe.
func (v *Value) collapsedIfTooLarge() *Value {
	v.size = 1
	for _, f := range v.fields {
		v.size += max(f.size, 1)
	}
	if v.anyElement != nil {
		v.size += max(v.anyElement.size, 1)
	}
	if v.size <= sizeLimit {
		return v
	}
	return valueWithTaint(v.totalTaint().atMost(Maybe))
}

func appendNew[T comparable](list []T, more ...T) []T {
	for _, x := range more {
		if !slices.Contains(list, x) {
			list = append(slices.Clip(list), x)
		}
	}
	return list
}

func listOf(items []*Value) *Value {
	out := &Value{isList: true, fields: make(map[string]*Value, len(items))}
	for i, v := range items {
		out.fields[strconv.Itoa(i)] = v
	}
	return out.collapsedIfTooLarge()
}

// asUnorderedList returns a list of v's elements in which positions are no longer tracked.
func (v *Value) asUnorderedList() *Value {
	out := &Value{ownTaint: v.ownTaint, anyElement: v.element(), isList: true, listings: v.listings}
	return out.collapsedIfTooLarge()
}
