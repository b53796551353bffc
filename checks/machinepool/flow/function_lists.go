package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// evalToSet returns the taints of toset(v). A Value holds the tracked inputs that a value depends on:
// taint for the keys and length of a collection, fields for known elements, and anyElement for all
// others. The elements of a set are its keys, so their taint applies to the set as a whole.
func (i *moduleInstance) evalToSet(v *Value) *Value {
	out := v.asUnorderedList()
	return out.withTaint(out.anyElement.totalTaint())
}

// joinLists returns the taints of a concatenation, in which positions are no longer tracked.
func (i *moduleInstance) joinLists(x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	out := &Value{isList: true}
	for n, a := range args {
		if x.ExpandFinal && n == len(args)-1 {
			a = a.asUnorderedList()
		}
		out.taint = join(out.taint, a.taint)
		if a.isCollection() {
			out.anyElement = union(out.anyElement, a.element())
		} else if len(a.resources) > 0 {
			out.anyElement = a
		}
	}
	return out
}

// mergeObjects returns the taints of merge(args...), in which later attributes replace earlier ones.
func mergeObjects(args []*Value) *Value {
	out := &Value{fields: map[string]*Value{}}
	for _, a := range args {
		if len(a.resources) > 0 {
			a = valueWithTaint(a.totalTaint())
		}
		out.taint = join(out.taint, a.taint)
		out.mayLackFields = out.mayLackFields || a.mayLackFields
		for _, k := range sortedKeys(a.fields) {
			if a.mayLackFields {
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

// evalFlatten returns the taints of flatten(v), with the data sources and filters that select at any
// level of v.
func evalFlatten(v *Value) *Value {
	if !v.isCollection() {
		return v
	}
	out := &Value{taint: v.taint, isList: true, listings: v.listings}
	const maxDepth = 8
	el := v.element()
	for depth := 0; el.isList && depth < maxDepth; depth++ {
		out.taint = join(out.taint, el.taint)
		out.listings = intersectListings(out.listings, el.listings)
		el = el.element()
	}
	if !el.isList {
		out.listings = intersectListings(out.listings, el.listings)
	}
	out.anyElement = el
	return out
}

func (i *moduleInstance) evalLookup(e *env, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	if len(args) < 2 {
		return valueWithTaint(totalTaintOf(args))
	}
	var out *Value
	if key := keyOf(e.evaluate(i.fixedInputsScope, x.Args[1])); key != "" {
		out = args[0].child(key)
	} else {
		out = args[0].element().withTaint(i.taintPassedByConditionOrIndex(args[1].totalTaint()))
	}
	if len(args) > 2 {
		out = union(out, args[2])
	}
	return out
}

// combineSets returns the taints of a set operation such as setintersection, whose result has elements
// of the first argument.
func (i *moduleInstance) combineSets(name string, args []*Value) *Value {
	out := args[0].asUnorderedList()
	for _, a := range args[1:] {
		out = out.withTaint(withoutPayloadEncodings(a.totalTaint()))
		if name != "setsubtract" {
			out.listings = intersectListings(out.listings, a.listings)
		}
	}
	return out
}
