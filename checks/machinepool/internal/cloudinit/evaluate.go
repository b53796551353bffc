package cloudinit

import (
	"maps"
	"slices"
	"strconv"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// maxOrigin keeps the origins of nested expressions from growing without bound.
const maxOrigin = 300

// bindings are the variables of a template, and iterators.
type bindings map[string]value

func (b bindings) with(name string, v value) bindings {
	out := bindings{}
	maps.Copy(out, b)
	out[name] = v
	return out
}

// evaluate gives texts with gaps, where module.Scope knows nothing of a text that has any unknown part.
func (i *instance) evaluate(expr hclsyntax.Expression, names bindings) value {
	i.steps++
	if i.exhausted() {
		return unknown()
	}
	v := i.expression(expr, names)
	length := v.text.length()
	i.steps += (length + 10*v.weight) / (10 * bytesPerStep)
	if length > maxBytes {
		v = unknown(v)
	}
	if v.origin == "" || len(v.origin) > maxOrigin {
		v.origin = i.path + expr.Range().String()
	}
	return v
}

func (i *instance) expression(expr hclsyntax.Expression, names bindings) value {
	switch x := expr.(type) {
	case *hclsyntax.LiteralValueExpr:
		return constant(x.Val, x.Range())
	case *hclsyntax.ParenthesesExpr:
		return i.evaluate(x.Expression, names)
	case *hclsyntax.TemplateWrapExpr:
		return i.evaluate(x.Wrapped, names)
	case *hclsyntax.TemplateExpr:
		if x.IsStringLiteral() {
			return i.evaluate(x.Parts[0], names)
		}
		return concatenate(i.evaluateAll(x.Parts, names)...)
	case *hclsyntax.TemplateJoinExpr:
		return concatenate(i.evaluate(x.Tuple, names).elements()...)
	case *hclsyntax.ConditionalExpr:
		return i.conditional(x, names)
	case *hclsyntax.UnaryOpExpr:
		if x.Op == hclsyntax.OpLogicalNot {
			return boolean(!i.holds(x.Val, names))
		}
	case *hclsyntax.BinaryOpExpr:
		return i.operation(x, names)
	case *hclsyntax.TupleConsExpr:
		return written(list(i.evaluateAll(x.Exprs, names)...))
	case *hclsyntax.ObjectConsExpr:
		var fields []field
		for _, item := range x.Items {
			fields = append(fields, field{i.evaluate(item.KeyExpr, names).String(), item.KeyExpr.Range(), i.evaluate(item.ValueExpr, names)})
		}
		return written(object(fields...))
	case *hclsyntax.ObjectConsKeyExpr:
		if name := hcl.ExprAsKeyword(x.Wrapped); name != "" && !x.ForceNonLiteral {
			return literal(name, x.Range())
		}
		return i.evaluate(x.Wrapped, names)
	case *hclsyntax.ForExpr:
		return i.loop(x, names)
	case *hclsyntax.SplatExpr:
		return i.splat(x, names)
	case *hclsyntax.AnonSymbolExpr:
		return names[splatItem]
	case *hclsyntax.IndexExpr:
		return i.scenario.index(i.evaluate(x.Collection, names), i.evaluate(x.Key, names))
	case *hclsyntax.FunctionCallExpr:
		return i.function(x, names)
	case *hclsyntax.RelativeTraversalExpr:
		return i.descend(i.evaluate(x.Source, names), x.Traversal)
	case *hclsyntax.ScopeTraversalExpr:
		return i.reference(x.Traversal, names)
	}
	return unknown()
}

func (i *instance) evaluateAll(list []hclsyntax.Expression, names bindings) []value {
	out := make([]value, len(list))
	for n, x := range list {
		out[n] = i.evaluate(x, names)
	}
	return out
}

// argument is null if the body does not have it.
func (i *instance) argument(body *hclsyntax.Body, name string, names bindings) value {
	if a := body.Attributes[name]; a != nil {
		return i.evaluate(a.Expr, names)
	}
	return value{}
}

func constant(v cty.Value, at hcl.Range) value {
	if v.IsNull() {
		return value{origin: "null"}
	}
	chars, err := convert.Convert(v, cty.String)
	if err != nil || !chars.IsKnown() {
		return unknown()
	}
	return quoted(chars.AsString(), at)
}

// quoted is a literal that has the same origin wherever it is written.
func quoted(chars string, at hcl.Range) value {
	v := literal(chars, at)
	if len(chars) < maxOrigin {
		v.origin = strconv.Quote(chars)
	}
	return v
}

// The origins of constants without a length.
const (
	emptyText       = `""`
	emptyCollection = "[]"
)

// written marks a collection that is written without elements. One that is computed may be empty
// only with the defaults.
func written(v value) value {
	if v.kind != textKind && len(v.elements()) == 0 {
		v.origin = emptyCollection
	}
	return v
}

func (v value) isEmptyConstant() bool {
	return !v.byDefault && (v.origin == emptyText || v.origin == emptyCollection)
}

func (i *instance) holds(condition hclsyntax.Expression, names bindings) bool {
	return i.scenario.holds(i.evaluate(condition, names))
}

func (i *instance) conditional(x *hclsyntax.ConditionalExpr, names bindings) value {
	taken, other := x.TrueResult, x.FalseResult
	if !i.holds(x.Condition, names) {
		taken, other = other, taken
	}
	v := i.evaluate(taken, names)
	// `var.x != null ? var.x : fallback` never yields the empty default of var.x.
	if v.byDefault && v.isEmpty() && refersTo(x.Condition, taken) {
		return i.evaluate(other, names)
	}
	return v
}

func refersTo(expr, reference hclsyntax.Expression) bool {
	x, ok := reference.(*hclsyntax.ScopeTraversalExpr)
	return ok && slices.ContainsFunc(expr.Variables(), func(t hcl.Traversal) bool {
		return module.TraversalText(t) == module.TraversalText(x.Traversal)
	})
}

func (i *instance) operation(x *hclsyntax.BinaryOpExpr, names bindings) value {
	switch x.Op {
	case hclsyntax.OpLogicalAnd:
		return boolean(i.holds(x.LHS, names) && i.holds(x.RHS, names))
	case hclsyntax.OpLogicalOr:
		return boolean(i.holds(x.LHS, names) || i.holds(x.RHS, names))
	}
	left, right := i.evaluate(x.LHS, names), i.evaluate(x.RHS, names)
	switch {
	case x.Op == hclsyntax.OpEqual:
		return boolean(i.scenario.equal(left, right))
	case x.Op == hclsyntax.OpNotEqual, x.Op == hclsyntax.OpGreaterThan && right.String() == "0":
		return boolean(!i.scenario.equal(left, right))
	}
	return unknown(left, right)
}

func (i *instance) loop(x *hclsyntax.ForExpr, names bindings) value {
	source := i.evaluate(x.CollExpr, names)
	var items []value
	var fields []field
	for _, entry := range source.entries() {
		inner := names.with(x.KeyVar, entry.key()).with(x.ValVar, entry.value)
		if x.CondExpr != nil && !i.holds(x.CondExpr, inner) {
			continue
		}
		v := i.evaluate(x.ValExpr, inner)
		if hasGap(entry.name) {
			v = v.uncounted()
		}
		if x.KeyExpr == nil {
			items = append(items, v)
		} else {
			fields = append(fields, field{i.evaluate(x.KeyExpr, inner).String(), entry.at, v})
		}
	}
	switch {
	case x.Group:
		return unknown(object(fields...))
	case x.KeyExpr != nil:
		return object(fields...)
	}
	return list(items...)
}

func (f field) key() value {
	if hasGap(f.name) {
		return unknown()
	}
	return quoted(f.name, f.at)
}

// splatItem binds the element of a splat. No variable can have this name.
const splatItem = "*"

func (i *instance) splat(x *hclsyntax.SplatExpr, names bindings) value {
	source := i.evaluate(x.Source, names)
	items := source.items
	switch {
	case source.isUnknown():
		return unknown(source)
	case source.kind == textKind, source.kind == objectKind:
		items = []value{source}
	}
	var out []value
	for _, item := range items {
		out = append(out, i.evaluate(x.Each, names.with(splatItem, item)))
	}
	return list(out...)
}

func (i *instance) descend(v value, steps hcl.Traversal) value {
	for _, step := range steps {
		switch s := step.(type) {
		case hcl.TraverseAttr:
			v = i.scenario.index(v, quoted(s.Name, s.SrcRange))
		case hcl.TraverseIndex:
			v = i.scenario.index(v, constant(s.Key, s.SrcRange))
		}
	}
	return v
}
