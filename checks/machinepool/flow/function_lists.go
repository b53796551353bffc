package flow

import (
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// mergeObjects returns the taints of merge(args...): the inputs that each part of the result depends on.
//
//	merge({ a = var.s }, { b = "x" }).b   does not depend on var.s: known fields stay apart
//	merge({ a = var.s }, { a = "x" }).a   does not either: the later field wins
//	merge({ a = var.s }, var.other).a     does, as var.other may lack a
//
// ownTaint holds the inputs that decide the keys, and anyElement stands for the values of unknown keys.
func mergeObjects(args []*Value) *Value {
	out := &Value{fields: map[string]*Value{}}
	for _, a := range args {
		if a.isWholeResource() { // As in merge(aws_instance.x, ...). Its attributes are not kept apart.
			a = valueWithTaint(a.totalTaint())
		}
		out.ownTaint = join(out.ownTaint, a.ownTaint)
		out.mayLackFields = out.mayLackFields || a.mayLackFields
		for _, k := range slices.Sorted(maps.Keys(a.fields)) {
			if a.mayLackFields { // The earlier value may survive.
				out.fields[k] = union(out.fields[k], a.fields[k])
			} else {
				out.fields[k] = a.fields[k]
			}
		}
		if a.anyElement != nil {
			out.anyElement = union(out.anyElement, a.anyElement)
		}
	}
	return out.collapsedIfTooLarge()
}

// evalToSet returns the taints of toset(v). The elements of a set are its keys, so their taint applies
// to the set as a whole.
func (i *moduleInstance) evalToSet(v *Value) *Value {
	out := v.asUnorderedList()
	return out.withTaint(out.anyElement.totalTaint())
}

// joinLists returns the taints of a concatenation, in which positions are no longer tracked.
func (i *moduleInstance) joinLists(x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	out := &Value{isList: true}
	for n, a := range args {
		if x.ExpandFinal && n == len(args)-1 { // concat(lists...)
			a = a.asUnorderedList()
		}
		out.ownTaint = join(out.ownTaint, a.ownTaint)
		if a.isCollection() {
			out.anyElement = union(out.anyElement, a.element())
		} else if a.isWholeResource() { // A single resource or instance becomes the element.
			out.anyElement = a
		}
	}
	return out
}

// evalFlatten returns the taints of flatten(v). Its length depends on that of the lists at every level.
//
// For a list of cloud instances, listings record the data sources and filters that select them, such as
// "only running ones". An instance is in the result only if it passes those of every level.
func evalFlatten(v *Value) *Value {
	if !v.isCollection() {
		return v
	}
	out := &Value{ownTaint: v.ownTaint, isList: true, listings: v.listings}
	const maxDepth = 8
	element := v.element()
	for depth := 0; element.isList && depth < maxDepth; depth++ {
		out.ownTaint = join(out.ownTaint, element.ownTaint)
		out.listings = intersectListings(out.listings, element.listings)
		element = element.element()
	}
	if !element.isList { // This is the innermost element.
		out.listings = intersectListings(out.listings, element.listings)
	}
	out.anyElement = element
	return out
}

// evalLookup returns the taints of lookup(map, key, default). An unknown key may select any element.
func (i *moduleInstance) evalLookup(e *env, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	if len(args) < 2 {
		return valueWithTaint(totalTaintOf(args))
	}
	var out *Value
	collection, key := args[0], args[1]
	if knownKey := keyOf(e.evaluate(i.fixedInputsScope, x.Args[1])); knownKey != "" {
		out = collection.child(knownKey)
	} else {
		out = collection.element().withTaint(i.taintPassedByConditionOrIndex(key.totalTaint()))
	}
	if len(args) > 2 { // The call has a default.
		out = union(out, args[2])
	}
	return out
}

// combineSets returns the taints of a set operation such as setintersection, whose result has elements
// of the first argument.
func (i *moduleInstance) combineSets(name string, args []*Value) *Value {
	out := args[0].asUnorderedList()
	for _, a := range args[1:] {
		out = out.withTaint(asIndirectDependency(a.totalTaint()))
		// What the other set omits is missing from the result too, unless that set is subtracted.
		if name != "setsubtract" {
			out.listings = intersectListings(out.listings, a.listings)
		}
	}
	return out
}
