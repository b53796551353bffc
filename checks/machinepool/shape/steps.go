package shape

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// applyTraversal applies steps such as [1] and .a to a value without evaluating it. The value and the
// result are lists of alternatives, the expressions that they may be:
//
//	[{ a = "x" }, { a = "y" }][1].a   "y"
//	merge({ a = "x" }, var.tags).a    var.tags.a or "x"
func (w *walker) applyTraversal(list []Alternative, t hcl.Traversal) []Alternative {
	for _, s := range t {
		list = w.applyStepToAll(list, s)
	}
	return list
}

func (w *walker) applyStepToAll(list []Alternative, s hcl.Traverser) []Alternative {
	return lists.FlatMap(list, func(a Alternative) []Alternative { return w.applyStep(a, s) })
}

// applyStep returns the alternatives for one attribute or index of a. If it cannot look into the
// expression, it appends the step to it. a.At(x) is a with the expression x, and expand resolves that further.
func (w *walker) applyStep(a Alternative, s hcl.Traverser) []Alternative {
	if a.Expr == nil { // The argument is unknown.
		return a.asUnknown()
	}
	if !w.enter() { // A limit is reached.
		return a.asUnknown()
	}
	defer w.leave()
	switch e := a.Expr.(type) {
	case *hclsyntax.ObjectConsExpr:
		return w.objectAttribute(a, e, s)
	case *hclsyntax.TupleConsExpr:
		if i, ok := numericIndex(s); ok && i < len(e.Exprs) {
			return w.expand(a.At(e.Exprs[i]))
		}
	case *hclsyntax.ForExpr:
		if attributeNameOf(s) != "" { // The keys are computed, so the map may not even have this one.
			return a.asUnknown()
		}
		return w.selectedElements(a)
	case *hclsyntax.SplatExpr:
		if _, ok := numericIndex(s); ok {
			return w.selectedElements(a)
		}
	case *hclsyntax.FunctionCallExpr:
		return w.stepIntoCall(a, e, s)
	case *hclsyntax.ScopeTraversalExpr:
		return []Alternative{a.At(appendStep(e, s))}
	case *hclsyntax.RelativeTraversalExpr:
		longer := *e
		longer.Traversal = slices.Concat(e.Traversal, hcl.Traversal{s})
		return []Alternative{a.At(&longer)}
	}
	return []Alternative{a.At(&hclsyntax.RelativeTraversalExpr{Source: a.Expr, Traversal: hcl.Traversal{s}, SrcRange: a.Expr.Range()})}
}

func appendStep(e *hclsyntax.ScopeTraversalExpr, s hcl.Traverser) *hclsyntax.ScopeTraversalExpr {
	t := slices.Clip(e.Traversal)
	return &hclsyntax.ScopeTraversalExpr{Traversal: append(t, s), SrcRange: e.SrcRange}
}

// objectAttribute returns the alternatives for an attribute of an object literal. If no constant key
// matches, each computed key adds an unknown alternative. A step without a name may select any
// attribute.
func (w *walker) objectAttribute(a Alternative, e *hclsyntax.ObjectConsExpr, s hcl.Traverser) []Alternative {
	name := attributeNameOf(s)
	var candidates []Alternative
	for _, item := range e.Items {
		switch key := module.KeyText(item.KeyExpr); {
		case name != "" && key == name:
			return w.expand(a.At(item.ValueExpr))
		case name == "": // as in {a = "x"}[var.key]
			candidates = append(candidates, w.expand(a.At(item.ValueExpr))...)
		case key == "": // as in {(var.key) = "x"}.a
			candidates = append(candidates, a.asUnknown()...)
		}
	}
	if len(candidates) == 0 && a.mayGetDefault(name) {
		return a.asUnknown()
	}
	return candidates
}

// mayGetDefault reports whether a variable's type can add an attribute that is not written, as
// object({ id = optional(string, "x") }) adds id.
func (a Alternative) mayGetDefault(attribute string) bool {
	return slices.ContainsFunc(a.types, func(typ hclsyntax.Expression) bool {
		_, defaults, _ := typeexpr.TypeConstraintWithDefaults(typ) // An invalid type has no defaults.
		return hasDefault(defaults, attribute)
	})
}

func hasDefault(defaults *typeexpr.Defaults, attribute string) bool {
	if defaults == nil {
		return false
	}
	for _, child := range defaults.Children {
		if hasDefault(child, attribute) {
			return true
		}
	}
	_, found := defaults.DefaultValues[attribute]
	return found
}

func (w *walker) stepIntoCall(a Alternative, e *hclsyntax.FunctionCallExpr, s hcl.Traverser) []Alternative {
	if e.Name == "merge" && !e.ExpandFinal {
		return w.mergedAttribute(a, e.Args, s)
	}
	if _, ok := numericIndex(s); ok && keepsElements(e.Name) {
		return w.selectedElements(a)
	}
	return []Alternative{a.At(&hclsyntax.RelativeTraversalExpr{Source: e, Traversal: hcl.Traversal{s}, SrcRange: e.Range()})}
}

// mergedAttribute returns the alternatives for an attribute of merge(args...), in which the last
// argument that has it wins.
func (w *walker) mergedAttribute(a Alternative, args []hclsyntax.Expression, s hcl.Traverser) []Alternative {
	var out []Alternative
	for i := len(args) - 1; i >= 0; i-- {
		alternatives := w.expand(a.At(args[i]))
		out = append(out, w.applyStepToAll(alternatives, s)...)
		if alwaysHas(alternatives, attributeNameOf(s)) {
			break
		}
	}
	return out
}

func alwaysHas(alternatives []Alternative, name string) bool {
	for _, f := range alternatives {
		o, ok := f.Expr.(*hclsyntax.ObjectConsExpr)
		if !ok || Item(o, name) == nil {
			return false
		}
	}
	return name != "" && len(alternatives) > 0
}

// Item returns the value of a constant key in an object literal, or nil.
func Item(o *hclsyntax.ObjectConsExpr, name string) hclsyntax.Expression {
	for _, item := range o.Items {
		if module.KeyText(item.KeyExpr) == name {
			return item.ValueExpr
		}
	}
	return nil
}

func attributeNameOf(s hcl.Traverser) string { return module.StepName(hcl.Traversal{s}, 0) }

func numericIndex(s hcl.Traverser) (int, bool) {
	i, ok := s.(hcl.TraverseIndex)
	if !ok || !i.Key.IsKnown() || i.Key.IsNull() || i.Key.Type() != cty.Number {
		return 0, false
	}
	n, _ := i.Key.AsBigFloat().Int64()
	return int(n), n >= 0
}

func literalKey(expr hclsyntax.Expression) string {
	v, diags := expr.Value(nil)
	if diags.HasErrors() || !v.IsKnown() || v.IsNull() || v.Type() != cty.String {
		return ""
	}
	return v.AsString()
}
