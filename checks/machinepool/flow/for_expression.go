package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// evalFor returns the taints of a for expression: the inputs that each part of its result depends on.
// Unless the loop can be unrolled, its body is analyzed once, for an arbitrary element.
//
// The body taints the elements. The key and the condition decide which elements exist, so they taint
// the collection itself: `[for x in var.other : x if x != var.s]` may change its length with var.s.
func (i *moduleInstance) evalFor(e *env, x *hclsyntax.ForExpr) *Value {
	collection := i.taintsOf(e, x.CollExpr)
	if out, ok := i.unrollFor(e, x, collection); ok {
		return out
	}

	inner := bindArbitraryElement(e, x, collection)
	each := i.taintsOf(inner, x.ValExpr)
	if x.Group {
		each = &Value{anyElement: each, isList: true}
	}

	out := &Value{
		ownTaint: collection.ownTaint, anyElement: each, isList: x.KeyExpr == nil,
		listings: collection.listings, elementsSurviveResize: collection.elementsSurviveResize && x.CondExpr == nil,
	}
	if x.KeyExpr != nil {
		out.ownTaint = join(out.ownTaint, i.taintsOf(inner, x.KeyExpr).totalTaint())
	}
	if x.CondExpr != nil {
		out.ownTaint = join(out.ownTaint, asIndirectDependency(i.taintsOf(inner, x.CondExpr).totalTaint()))
		// If this is a list of cloud instances, a rule later asks which of them the condition drops.
		out.listings = addFilter(collection.listings, &filter{instance: i, env: inner, loop: x, cond: x.CondExpr})
	}
	return out.collapsedIfTooLarge()
}

// bindArbitraryElement binds the variables of a loop to the taints of any key and any element.
func bindArbitraryElement(e *env, loop *hclsyntax.ForExpr, collection *Value) *env {
	key, item := valueWithTaint(collection.ownTaint), collection.element()
	switch {
	case collection.isWholeResource(): // The loop may read any of its attributes.
		item = valueWithTaint(collection.totalTaint())
	case collection.elementsSurviveResize: // In range(n), no existing element depends on n.
		key, item = untainted, collection.anyElement
	}
	if loop.KeyVar != "" {
		e = e.bind(loop.KeyVar, key)
	}
	return e.bind(loop.ValVar, item)
}
