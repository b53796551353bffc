package shape

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// isMapOrSet reports whether a collection is a map, object or set, which Terraform visits in key order.
func (w *orderWalker) isMapOrSet(n Node) bool {
	if !w.enter() {
		return false
	}
	defer w.leave()
	// expand follows references and branches, but looks through toset() and tolist(), so test those first.
	switch e := n.Expr.(type) {
	case *hclsyntax.ParenthesesExpr:
		return w.isMapOrSet(Node{n.Frame, e.Expression})
	case *hclsyntax.FunctionCallExpr:
		if slices.Contains(mapOrSetFunctions, e.Name) {
			return true
		}
		if slices.Contains(listFunctions, e.Name) {
			return false
		}
	case *hclsyntax.ScopeTraversalExpr:
		if l := localOf(n.Frame, e.Traversal); l != nil {
			return w.isMapOrSet(Node{n.Frame.withoutIterators(), l.Expr})
		}
	}
	alternatives := w.expand(Alternative{Node: n})
	return len(alternatives) > 0 && !slices.ContainsFunc(alternatives, func(a Alternative) bool { return !isMapOrSetExpr(a) })
}

// These functions return the same kind of collection whatever their arguments are.
var (
	mapOrSetFunctions = []string{"toset", "tomap", "merge", "zipmap", "setunion", "setintersection", "setsubtract", "setproduct"}
	listFunctions     = []string{"tolist", "sort", "distinct", "concat", "flatten", "keys", "values", "compact", "reverse", "slice", "range"}
)

func isMapOrSetExpr(a Alternative) bool {
	switch e := a.Expr.(type) {
	case *hclsyntax.ObjectConsExpr:
		return true
	case *hclsyntax.ForExpr:
		return e.KeyExpr != nil
	case *hclsyntax.FunctionCallExpr:
		return slices.Contains(mapOrSetFunctions, e.Name)
	case *hclsyntax.ScopeTraversalExpr:
		return isMapOrSetReference(a.Frame, e.Traversal)
	}
	return false
}

// isMapOrSetReference reports whether t is a resource with for_each, or a variable of a map, set or object
// type.
func isMapOrSetReference(f *Frame, t hcl.Traversal) bool {
	if t.RootName() == "var" && len(t) == 2 {
		v := f.Module.Variable(module.StepName(t, 1))
		if v == nil || v.Type == nil {
			return false
		}
		call, _ := hcl.ExprCall(v.Type.Expr)
		if call == nil {
			return hcl.ExprAsKeyword(v.Type.Expr) == "map" || hcl.ExprAsKeyword(v.Type.Expr) == "set"
		}
		return call.Name == "map" || call.Name == "set" || call.Name == "object"
	}
	r := Resource(f.Module, t)
	return r != nil && r.ForEach != nil && refersToAllInstances(t, r.Mode != module.Managed)
}
