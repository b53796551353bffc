package flow

import (
	"strconv"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// evalObject returns the taints of an object literal: the inputs that each of its parts depends on.
// In { a = var.s, b = "x" }, only the field a depends on var.s. A computed key may be any name, so its
// value goes into anyElement, and its own inputs taint the whole object.
func (i *moduleInstance) evalObject(e *env, x *hclsyntax.ObjectConsExpr) *Value {
	out := &Value{fields: make(map[string]*Value, len(x.Items))}
	for _, item := range x.Items {
		v := i.taintsOf(e, item.ValueExpr)
		if name, ok := constantKey(item.KeyExpr); ok {
			out.fields[name] = v
			continue
		}
		key := i.taintsOf(e, item.KeyExpr)
		out.ownTaint = join(out.ownTaint, key.totalTaint())
		out.anyElement = union(out.anyElement, v)
	}
	return out.collapsedIfTooLarge()
}

func (i *moduleInstance) evalObjectKey(e *env, x *hclsyntax.ObjectConsKeyExpr) *Value {
	if _, constant := constantKey(x); constant {
		return untainted
	}
	return i.taintsOf(e, x.Wrapped)
}

func constantKey(key hclsyntax.Expression) (string, bool) {
	if k := hcl.ExprAsKeyword(key); k != "" {
		return k, true
	}
	v, diags := key.Value(nil)
	if diags.HasErrors() || v.IsNull() || !v.IsKnown() {
		return "", false
	}
	switch v.Type() {
	case cty.String, cty.Number:
		return keyOf(v), true
	}
	return "", false
}

func (i *moduleInstance) evalTuple(e *env, exprs []hclsyntax.Expression) *Value {
	items := make([]*Value, len(exprs))
	for n, x := range exprs {
		items[n] = i.taintsOf(e, x)
	}
	return listOf(items)
}

// evalIndex returns the taints of collection[key]. An unknown key may select any element, and adds its
// own.
func (i *moduleInstance) evalIndex(e *env, x *hclsyntax.IndexExpr) *Value {
	collection := i.taintsOf(e, x.Collection)
	if knownKey := keyOf(e.evaluate(i.fixedInputsScope, x.Key)); knownKey != "" {
		return collection.child(knownKey)
	}
	if holdsBlockInstances(x.Collection, collection) && isInstanceKey(x.Key) {
		return collection.anyElement // Unlike element(), this omits the inputs of count or for_each.
	}

	selected := collection.element()
	if collection.isWholeResource() { // The key may name any attribute of the resource.
		selected = valueWithTaint(collection.totalTaint())
	}
	keyTaint := i.taintsOf(e, x.Key).totalTaint()
	return selected.withTaint(i.taintPassedByConditionOrIndex(keyTaint))
}

// holdsBlockInstances reports whether x, whose taints are v, is a resource or module call with count or
// for_each.
func holdsBlockInstances(x hclsyntax.Expression, v *Value) bool {
	return v.anyElement != nil && (v.anyElement.isWholeResource() || isModuleCall(x))
}

// isModuleCall reports whether x has the form module.NAME.
func isModuleCall(x hclsyntax.Expression) bool {
	t, ok := x.(*hclsyntax.ScopeTraversalExpr)
	return ok && len(t.Traversal) == 2 && t.Traversal.RootName() == "module"
}

// isInstanceKey reports whether key is count.index or each.key. With that key, an instance always
// selects the same instance of another resource, however many there are. If both have count = var.s:
//
//	terraform_data.counted[count.index].output   does not depend on var.s
//	terraform_data.counted[0].output             does
func isInstanceKey(key hclsyntax.Expression) bool {
	t, ok := stripParentheses(key).(*hclsyntax.ScopeTraversalExpr)
	if !ok || len(t.Traversal) != 2 {
		return false
	}
	reference := t.Traversal.RootName() + "." + stepName(t.Traversal, 1)
	return reference == "count.index" || reference == "each.key"
}

// evalSplat returns the taints of list[*].attribute, element by element if the elements are known.
// The result has one element for each of the list's. So it keeps the list's ownTaint, which is that of
// its length, and its listings, the data sources and filters that chose the elements.
func (i *moduleInstance) evalSplat(e *env, x *hclsyntax.SplatExpr) *Value {
	v := i.taintsOf(e, x.Source)
	attributeOf := func(item *Value) *Value {
		return i.taintsOf(&env{splatItem: x.Item, value: item, outer: e}, x.Each)
	}

	if v.isTuple() {
		items := make([]*Value, len(v.fields))
		for n := range items {
			items[n] = attributeOf(v.child(strconv.Itoa(n)))
		}
		out := listOf(items)
		out.ownTaint, out.listings = v.ownTaint, v.listings
		return out
	}
	item := v // A splat wraps a single value in a list.
	if v.isCollection() {
		item = v.element()
	}
	return &Value{ownTaint: v.ownTaint, anyElement: attributeOf(item), isList: true, listings: v.listings}
}
