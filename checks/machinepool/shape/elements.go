package shape

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// elements returns the expressions that an element of the collection a may be, without evaluating it:
//
//	concat(["a"], ["b"])         "a" or "b"
//	data.cloud_members.all.ids   data.cloud_members.all.ids[*]
//	setproduct(["a"], ["b"])     unknown
func (w *walker) elements(a Alternative) []Alternative {
	if !w.enter() {
		return a.asUnknown()
	}
	defer w.leave()
	return lists.FlatMap(w.expand(a), w.elementsOf)
}

// elementsOf is like elements, after expand has followed references and split conditionals into their
// branches. a.At(x) is the expression x in the same scope as a.
func (w *walker) elementsOf(a Alternative) []Alternative {
	switch e := a.Expr.(type) {
	case *hclsyntax.TupleConsExpr:
		return w.expandAll(a, e.Exprs)
	case *hclsyntax.ObjectConsExpr:
		var out []Alternative
		for _, item := range e.Items {
			out = append(out, w.expand(a.At(item.ValueExpr))...)
		}
		return out
	case *hclsyntax.ForExpr:
		if w.isAlwaysEmpty(a.At(e.CollExpr)) {
			return nil
		}
		out := w.expand(a.inFrame(forBodyFrame(a.Frame, e), e.ValExpr))
		if e.Group {
			return w.flattenOnce(out)
		}
		return out
	case *hclsyntax.SplatExpr:
		over := &iterator{splatItem: e.Item, collection: Node{a.Frame, e.Source}}
		return w.expand(a.inFrame(a.Frame.withIterator(over), e.Each))
	case *hclsyntax.FunctionCallExpr:
		return w.elementsOfCall(a, e)
	case *hclsyntax.ScopeTraversalExpr:
		return []Alternative{a.At(appendStep(e, hcl.TraverseSplat{}))}
	case *hclsyntax.RelativeTraversalExpr:
		// Rules evaluate such an expression, and HCL panics on a splat step. An unknown index means the same.
		return w.applyStep(a, hcl.TraverseIndex{Key: cty.DynamicVal})
	}
	return a.asUnknown()
}

func (w *walker) isAlwaysEmpty(a Alternative) bool {
	if !w.enter() {
		return false
	}
	defer w.leave()
	alternatives := w.expand(a)
	return len(alternatives) > 0 && !slices.ContainsFunc(alternatives, w.mayHaveElements)
}

func (w *walker) mayHaveElements(a Alternative) bool {
	switch e := a.Expr.(type) {
	case *hclsyntax.TupleConsExpr:
		return len(e.Exprs) > 0
	case *hclsyntax.ObjectConsExpr:
		return len(e.Items) > 0
	case *hclsyntax.ForExpr:
		return !w.isAlwaysEmpty(a.At(e.CollExpr))
	case *hclsyntax.FunctionCallExpr:
		return len(e.Args) == 0 || !keepsElements(e.Name) || !w.isAlwaysEmpty(a.At(e.Args[0]))
	}
	return true
}

// forBodyFrame returns the scope inside a for expression, in which its variables stand for any key and
// any element of the collection.
func forBodyFrame(f *Frame, e *hclsyntax.ForExpr) *Frame {
	over := Node{f, e.CollExpr}
	if e.KeyVar != "" {
		f = f.withIterator(&iterator{name: e.KeyVar, collection: over, isKey: true})
	}
	return f.withIterator(&iterator{name: e.ValVar, collection: over, isFiltered: e.CondExpr != nil})
}

func (w *walker) expandAll(a Alternative, list []hclsyntax.Expression) []Alternative {
	return lists.FlatMap(list, func(e hclsyntax.Expression) []Alternative { return w.expand(a.At(e)) })
}

// flattenOnce replaces each alternative that is a list by its elements.
func (w *walker) flattenOnce(list []Alternative) []Alternative {
	var out []Alternative
	for _, a := range list {
		if IsCollection(a.Expr) {
			out = append(out, w.elementsOf(a)...)
		} else {
			out = append(out, a)
		}
	}
	return out
}

// flatten replaces each alternative that is a list by its elements, at any depth.
func (w *walker) flatten(list []Alternative) []Alternative {
	var out []Alternative
	for _, a := range list {
		switch {
		case !IsCollection(a.Expr):
			out = append(out, a)
		case w.enter():
			out = append(out, w.flatten(w.elementsOf(a))...)
			w.leave()
		default:
			out = append(out, a.asUnknown()...)
		}
	}
	return out
}

// IsCollection reports whether an expression produces a list or set.
func IsCollection(expr hclsyntax.Expression) bool {
	switch e := expr.(type) {
	case *hclsyntax.TupleConsExpr, *hclsyntax.SplatExpr:
		return true
	case *hclsyntax.ForExpr:
		return e.KeyExpr == nil
	case *hclsyntax.FunctionCallExpr:
		return e.Name != "merge" && (keepsElements(e.Name) || joinsCollections(e.Name))
	}
	return false
}

// keepsElements reports whether a function returns elements of its first argument.
func keepsElements(name string) bool {
	switch name {
	case "sort", "distinct", "reverse", "compact", "slice", "values", "flatten", "matchkeys", "setsubtract":
		return true
	}
	return false
}

// joinsCollections reports whether a function returns elements of all its arguments.
func joinsCollections(name string) bool {
	switch name {
	case "concat", "merge", "setunion", "setintersection":
		return true
	}
	return false
}

func (w *walker) elementsOfCall(a Alternative, e *hclsyntax.FunctionCallExpr) []Alternative {
	switch {
	case e.ExpandFinal || len(e.Args) == 0:
		return a.asUnknown()
	case e.Name == "keys":
		return w.keys(a.At(e.Args[0]))
	case e.Name == "flatten":
		return w.flatten(w.elements(a.At(e.Args[0])))
	case keepsElements(e.Name):
		return w.elements(a.At(e.Args[0]))
	case joinsCollections(e.Name):
		var out []Alternative
		for _, arg := range e.Args {
			out = append(out, w.elements(a.At(arg))...)
		}
		return out
	}
	return a.asUnknown()
}

func (w *walker) keys(a Alternative) []Alternative {
	var out []Alternative
	for _, c := range w.expand(a) {
		switch e := c.Expr.(type) {
		case *hclsyntax.ForExpr:
			if e.KeyExpr == nil {
				return a.asUnknown()
			}
			out = append(out, w.expand(c.inFrame(forBodyFrame(c.Frame, e), e.KeyExpr))...)
		case *hclsyntax.ObjectConsExpr:
			for _, item := range e.Items {
				out = append(out, w.literalKeyOf(c, item.KeyExpr))
			}
		default:
			out = append(out, c.asUnknown()...)
		}
	}
	return out
}

// literalKeyOf returns an object key as a string literal, or an unknown alternative if it is computed.
func (*walker) literalKeyOf(a Alternative, expr hclsyntax.Expression) Alternative {
	name := module.KeyText(expr)
	if name == "" {
		return a.At(nil)
	}
	return a.At(&hclsyntax.LiteralValueExpr{Val: cty.StringVal(name), SrcRange: expr.Range()})
}
