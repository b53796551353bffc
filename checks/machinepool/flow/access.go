package flow

import (
	"maps"
	"slices"
)

// child returns the taints of the attribute or element with this name or index. Parts are kept apart
// where they are known:
//
//	{ a = var.s, b = "x" }.b   does not depend on var.s
//	[var.s, "x"][1]            does not either
//
// Otherwise the result is that of an arbitrary element. It always includes v.taint, which applies to
// all parts.
func (v *Value) child(name string) *Value {
	if len(v.resources) > 0 {
		return v.resourceAttribute(name).withTaint(v.taint)
	}
	if f := v.fields[name]; f != nil {
		return f.withTaint(v.taint)
	}
	if v.anyElement != nil && v.isList {
		return v.anyElement.withTaint(v.taint)
	}
	if v.anyElement != nil {
		return v.anyElement.mapTaints(Taint.ofOneAttribute).withTaint(v.taint)
	}

	switch {
	case len(v.fields) == 0:
		return valueWithTaint(v.taint)
	case v.isList && !isListIndex(name):
		return v.element().child(name) // A nested block is a list, but is read without an index.
	case v.isList, isListIndex(name):
		return v.element() // This position is not tracked separately.
	}
	return valueWithTaint(v.taint) // an object without the attribute
}

func (v *Value) resourceAttribute(name string) *Value {
	values := make([]*Value, len(v.resources))
	for i, n := range v.resources {
		values[i] = n.attribute(name)
		if v.resourcesUncertain {
			values[i] = values[i].atMost(Maybe)
		}
	}
	return union(values...)
}

// element returns the taints of an arbitrary element of v.
func (v *Value) element() *Value {
	elements := []*Value{}
	for _, k := range sortedKeys(v.fields) {
		elements = append(elements, v.fields[k])
	}
	if v.anyElement != nil {
		elements = append(elements, v.anyElement)
	}
	if len(elements) == 0 {
		return valueWithTaint(v.taint)
	}
	if v.isList || len(elements) == 1 {
		return union(elements...).withTaint(v.taint)
	}
	return unionOfAttributes(elements).withTaint(v.taint)
}

// unionOfAttributes merges the taints of an object's attributes. It marks the inputs that only some of
// them depend on, which later count as Maybe for any single attribute.
func unionOfAttributes(attributes []*Value) *Value {
	certainInAll := ^inputSet(0)
	for _, a := range attributes {
		certainInAll &= a.taint.yes
	}
	return union(attributes...).mapTaints(func(t Taint) Taint {
		t.yesForSomeAttributes |= t.yes &^ certainInAll
		return t
	})
}

func sortedKeys(m map[string]*Value) []string {
	return slices.Sorted(maps.Keys(m))
}

func (v *Value) isCollection() bool { return v.isList || v.anyElement != nil }

// atPath returns the taints at a path of names without indexes. For example, disk.labels covers the
// labels of all disk blocks.
func (v *Value) atPath(path ...string) *Value {
	for _, name := range path {
		// Look through lists to their elements.
		for v.isList && len(v.resources) == 0 {
			v = v.element()
			if v == untainted {
				return untainted
			}
			if !v.isList && v.fields == nil && v.anyElement == nil {
				break
			}
		}
		switch {
		case v.fields[name] != nil:
			v = v.fields[name].withTaint(v.taint)
		case v.anyElement != nil && !v.isList:
			v = v.anyElement.withTaint(v.taint)
		case v.hasOnlyKnownFields, v.fields != nil && v.taint.None():
			return untainted // The attribute is known to be absent.
		default:
			v = valueWithTaint(v.taint)
		}
	}
	return v
}
