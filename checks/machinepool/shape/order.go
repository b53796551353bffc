package shape

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Order classifies how reliable the order of a list is.
type Order int

// The orders, from the best to the worst.
const (
	// Stable means that the same elements always come in the same order.
	Stable Order = iota
	// UnknownOrder means that the expression could not be analyzed.
	UnknownOrder
	// Unstable means that the order is that of a cloud API's response.
	Unstable
)

// Ordering is the order of a list and how it comes about.
type Ordering struct {
	Order Order
	// Distinct is true when distinct() is applied to the list as a whole. It does not sort, but module
	// authors may think so. That mistake has a finding of its own.
	Distinct bool
	// Named is true if the order comes from a referenced value, such as a local, and not from the
	// expression itself. Upstream's linter does not follow references, and warns about such a list.
	Named bool
}

// OrderOf determines whether the order of a list is stable. Sorting it, or iterating over a map or set,
// makes it so. Lists that a cloud returns have no guaranteed order:
//
//	data.cloud_members.all.ids   Unstable
//	sort(local.ids)              Stable
//	cloud_vm.counted[*].id       Stable, because Terraform orders the instances of a resource
func OrderOf(n Node) Ordering {
	w := &orderWalker{walker: &walker{stepsLeft: stepLimit}}
	return w.order(n)
}

// orderWalker shares the limits on steps and depth of a walker, whose enter method fails beyond them.
type orderWalker struct{ *walker }

// leastStable combines the orderings of lists that are joined, or of which any one may be the result.
func leastStable(list ...Ordering) Ordering {
	out := Ordering{Distinct: len(list) > 0}
	for _, o := range list {
		out.Order = max(out.Order, o.Order)
		out.Distinct = out.Distinct && o.Distinct
		out.Named = out.Named || o.Named
	}
	return out
}

// order analyzes an expression. Its parts are in the same Frame, which resolves the names in them.
func (w *orderWalker) order(n Node) Ordering {
	if n.Expr == nil || !w.enter() {
		return Ordering{Order: UnknownOrder}
	}
	defer w.leave()
	switch e := n.Expr.(type) {
	case *hclsyntax.ParenthesesExpr:
		return w.order(Node{n.Frame, e.Expression})
	case *hclsyntax.TemplateWrapExpr:
		return w.order(Node{n.Frame, e.Wrapped})
	case *hclsyntax.ConditionalExpr:
		return leastStable(w.order(Node{n.Frame, e.TrueResult}), w.order(Node{n.Frame, e.FalseResult}))
	case *hclsyntax.LiteralValueExpr, *hclsyntax.TupleConsExpr, *hclsyntax.ObjectConsExpr:
		return Ordering{Order: Stable}
	case *hclsyntax.ForExpr:
		if e.KeyExpr != nil { // It builds a map.
			return Ordering{Order: Stable}
		}
		return w.iterationOrder(Node{n.Frame, e.CollExpr})
	case *hclsyntax.SplatExpr:
		return w.iterationOrder(Node{n.Frame, e.Source})
	case *hclsyntax.FunctionCallExpr:
		return w.callOrder(n, e)
	}
	return w.referenceOrder(n)
}

// iterationOrder returns the order in which a for expression visits a collection.
func (w *orderWalker) iterationOrder(n Node) Ordering {
	if w.isMapOrSet(n) {
		return Ordering{Order: Stable}
	}
	o := w.order(n)
	o.Distinct = false
	return o
}

func (w *orderWalker) callOrder(n Node, e *hclsyntax.FunctionCallExpr) Ordering {
	switch e.Name {
	case "sort", "keys", "values", "toset", "range", "setunion", "setintersection", "setsubtract", "setproduct", "merge", "zipmap", "tomap":
		return Ordering{Order: Stable}
	case "distinct":
		o := w.argumentsOrder(n, e, 1)
		o.Distinct = true
		o.Named = false // The call is visible without following a reference.
		return o
	case "tolist", "compact", "reverse", "slice", "matchkeys", "nonsensitive", "sensitive", "chunklist":
		return w.argumentsOrder(n, e, 1)
	case "concat", "try", "coalescelist", "coalesce":
		return w.argumentsOrder(n, e, len(e.Args))
	case "flatten":
		return w.flattenOrder(n, e)
	}
	return Ordering{Order: UnknownOrder}
}

// argumentsOrder returns the worst order among the first count arguments of a call.
func (w *orderWalker) argumentsOrder(n Node, e *hclsyntax.FunctionCallExpr, count int) Ordering {
	if len(e.Args) == 0 || e.ExpandFinal {
		return Ordering{Order: UnknownOrder}
	}
	var list []Ordering
	for _, arg := range e.Args[:min(count, len(e.Args))] {
		list = append(list, w.order(Node{n.Frame, arg}))
	}
	return leastStable(list...)
}

// flattenOrder combines the order of flatten's outer list with that of the lists in it.
func (w *orderWalker) flattenOrder(n Node, e *hclsyntax.FunctionCallExpr) Ordering {
	out := w.argumentsOrder(n, e, 1)
	if len(e.Args) == 0 {
		return out
	}
	for _, inner := range w.elements(Alternative{Node: Node{n.Frame, e.Args[0]}}) {
		if _, reference := inner.Expr.(*hclsyntax.ScopeTraversalExpr); reference || IsCollection(inner.Expr) {
			out.Order = max(out.Order, w.order(inner.Node).Order)
		}
	}
	out.Distinct = false
	return out
}

// referenceOrder follows a reference to each expression that it may stand for, and returns the worst
// order. It follows a plain local itself, because expand would look through a toset() in it.
func (w *orderWalker) referenceOrder(n Node) Ordering {
	if e, ok := n.Expr.(*hclsyntax.ScopeTraversalExpr); ok {
		if l := localOf(n.Frame, e.Traversal); l != nil {
			o := w.order(Node{n.Frame.withoutIterators(), l.Expr})
			o.Named = true
			return o
		}
	}
	var list []Ordering
	for _, a := range w.expand(Alternative{Node: n}) {
		isDefinedElsewhere := a.Followed // in a local, an output or an argument of a module call
		if t, isReference := a.Expr.(*hclsyntax.ScopeTraversalExpr); isReference {
			list = append(list, Ordering{Order: w.unresolvedReferenceOrder(a.Frame, t.Traversal), Named: isDefinedElsewhere})
			continue
		}
		if a.Expr == nil || a.Expr == n.Expr { // The value is unknown, or expanding made no progress.
			return Ordering{Order: UnknownOrder}
		}
		o := w.order(a.Node)
		o.Named = o.Named || isDefinedElsewhere
		list = append(list, o)
	}
	return leastStable(list...)
}

// unresolvedReferenceOrder returns the order of a reference that cannot be followed further. Inputs and
// the instances of a resource are stable, but its attributes are not.
func (w *orderWalker) unresolvedReferenceOrder(f *Frame, t hcl.Traversal) Order {
	switch t.RootName() {
	case "var", "each", "count", "path", "terraform":
		return Stable
	case "local", "module":
		return UnknownOrder
	}
	r := Resource(f.Module, t)
	if r == nil {
		return Unstable
	}
	isDataSource := r.Mode != module.Managed
	if refersToAllInstances(t, isDataSource) && r.Repeated() { // it has count or for_each
		return Stable
	}
	return Unstable
}
