package flow

import (
	"strconv"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// evalObjectKey returns the taints of a key in an object literal: the tracked inputs that it depends
// on.
func (i *moduleInstance) evalObjectKey(e *env, x *hclsyntax.ObjectConsKeyExpr) *Value {
	if _, constant := constantKey(x); constant {
		return untainted
	}
	return i.eval(e, x.Wrapped)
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

func (i *moduleInstance) evalObject(e *env, x *hclsyntax.ObjectConsExpr) *Value {
	out := &Value{fields: make(map[string]*Value, len(x.Items))}
	for _, item := range x.Items {
		v := i.eval(e, item.ValueExpr)
		if name, ok := constantKey(item.KeyExpr); ok {
			out.fields[name] = v
			continue
		}
		key := i.eval(e, item.KeyExpr)
		out.taint = join(out.taint, key.totalTaint())
		out.anyElement = union(out.anyElement, v)
	}
	return out.collapsedIfTooLarge()
}

func (i *moduleInstance) evalTuple(e *env, exprs []hclsyntax.Expression) *Value {
	items := make([]*Value, len(exprs))
	for n, x := range exprs {
		items[n] = i.eval(e, x)
	}
	return listOf(items)
}

// evalIndex returns the taints of collection[key]. An unknown key may select any element, and adds its
// own.
func (i *moduleInstance) evalIndex(e *env, x *hclsyntax.IndexExpr) *Value {
	v := i.eval(e, x.Collection)
	if key := keyOf(e.evaluate(i.fixedInputsScope, x.Key)); key != "" {
		return v.child(key)
	}
	// The collection holds the instances of a resource or module call, and the key selects the matching
	// one.
	if v.anyElement != nil && isInstanceKey(x.Key) {
		if len(v.anyElement.resources) > 0 || isModuleCall(x.Collection) {
			return v.anyElement
		}
	}
	out := v.element()
	if len(v.resources) > 0 {
		out = valueWithTaint(v.totalTaint())
	}
	return out.withTaint(i.taintPassedByConditionOrIndex(i.eval(e, x.Key).totalTaint()))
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
func (i *moduleInstance) evalSplat(e *env, x *hclsyntax.SplatExpr) *Value {
	v := i.eval(e, x.Source)
	if v.isList && v.anyElement == nil && len(v.fields) > 0 {
		items := make([]*Value, len(v.fields))
		for n := range items {
			items[n] = i.eval(&env{splatItem: x.Item, value: v.child(strconv.Itoa(n)), outer: e}, x.Each)
		}
		out := listOf(items)
		out.taint, out.listings = v.taint, v.listings
		return out
	}
	item := v
	if v.isCollection() {
		item = v.element()
	}
	each := i.eval(&env{splatItem: x.Item, value: item, outer: e}, x.Each)
	return &Value{taint: v.taint, anyElement: each, isList: true, listings: v.listings}
}

// evalFor returns the taints of a for expression. Unless it can be unrolled, the body is analyzed once,
// for an arbitrary element. A condition is recorded as a filter, so that rules can tell which instances
// a list omits.
func (i *moduleInstance) evalFor(e *env, x *hclsyntax.ForExpr) *Value {
	collection := i.eval(e, x.CollExpr)
	if out := i.unrollFor(e, x, collection); out != nil {
		return out
	}
	inner := e
	key := valueWithTaint(collection.taint)
	item := collection.element()
	switch {
	case len(collection.resources) > 0:
		item = valueWithTaint(collection.totalTaint())
	case collection.elementsSurviveResize:
		key, item = untainted, collection.anyElement
	}
	if x.KeyVar != "" {
		inner = inner.bind(x.KeyVar, key)
	}
	inner = inner.bind(x.ValVar, item)

	each := i.eval(inner, x.ValExpr)
	if x.Group {
		each = &Value{anyElement: each, isList: true}
	}

	out := &Value{
		taint: collection.taint, anyElement: each, isList: x.KeyExpr == nil,
		listings: collection.listings, elementsSurviveResize: collection.elementsSurviveResize && x.CondExpr == nil,
	}
	if x.KeyExpr != nil {
		out.taint = join(out.taint, i.eval(inner, x.KeyExpr).totalTaint())
	}
	if x.CondExpr != nil {
		out.taint = join(out.taint, withoutPayloadEncodings(i.eval(inner, x.CondExpr).totalTaint()))
		out.listings = addFilter(collection.listings, &filter{instance: i, env: inner, loop: x, cond: x.CondExpr})
	}
	return out.collapsedIfTooLarge()
}
