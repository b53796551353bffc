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
// Otherwise the result is that of an arbitrary element. It always includes v.ownTaint, which applies to
// all parts.
func (v *Value) child(name string) *Value {
	if v.isWholeResource() {
		return v.resourceAttribute(name).withTaint(v.ownTaint)
	}
	if f := v.fields[name]; f != nil {
		return f.withTaint(v.ownTaint)
	}
	if v.anyElement != nil && v.isList {
		return v.anyElement.withTaint(v.ownTaint)
	}
	if v.anyElement != nil {
		// anyElement merges all attributes. An input that changes only some of them may not change this one.
		return v.anyElement.mapTaints(Taint.ofOneAttribute).withTaint(v.ownTaint)
	}

	switch {
	case len(v.fields) == 0:
		return valueWithTaint(v.ownTaint)
	case v.isList && !isListIndex(name):
		return v.element().child(name) // A nested block is a list, but is read without an index.
	case v.isList, isListIndex(name):
		return v.element() // This position is not tracked separately.
	}
	return valueWithTaint(v.ownTaint) // an object without the attribute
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
	for _, k := range slices.Sorted(maps.Keys(v.fields)) {
		elements = append(elements, v.fields[k])
	}
	if v.anyElement != nil {
		elements = append(elements, v.anyElement)
	}
	if len(elements) == 0 {
		return valueWithTaint(v.ownTaint)
	}
	if v.isList || len(elements) == 1 {
		return union(elements...).withTaint(v.ownTaint)
	}
	return unionOfAttributes(elements).withTaint(v.ownTaint)
}

// unionOfAttributes merges the taints of an object's attributes. It marks the inputs that only some of
// them depend on, which later count as Maybe for any single attribute.
func unionOfAttributes(attributes []*Value) *Value {
	certainInAll := ^inputSet(0)
	for _, a := range attributes {
		certainInAll &= a.ownTaint.yes
	}
	return union(attributes...).mapTaints(func(t Taint) Taint {
		t.yesForSomeAttributes |= t.yes &^ certainInAll
		return t
	})
}

// atPath returns the taints at a path of names without indexes. For example, disk.labels covers the
// labels of all disk blocks.
func (v *Value) atPath(path ...string) *Value {
	for _, name := range path {
		v = v.innermostElement()
		switch {
		case v.fields[name] != nil:
			v = v.fields[name].withTaint(v.ownTaint)
		case v.anyElement != nil && !v.isList:
			v = v.anyElement.withTaint(v.ownTaint)
		case v.hasOnlyKnownFields, v.fields != nil && v.ownTaint.None():
			return untainted // The attribute is known to be absent.
		default:
			v = valueWithTaint(v.ownTaint)
		}
	}
	return v
}

// innermostElement looks through any depth of lists. It returns v itself if that is no list.
func (v *Value) innermostElement() *Value {
	for v.isList && !v.isWholeResource() {
		v = v.element()
	}
	return v
}
