package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// depthLimit limits the nesting of expressions, counted across references. Real modules stay far below
// it.
const depthLimit = 10_000

// taintsOf returns the taints of an expression: which tracked inputs its value depends on. It derives them
// from the syntax. If only one input is tracked, it then corrects them by evaluating expr with sample
// values.
func (i *moduleInstance) taintsOf(e *env, expr hclsyntax.Expression) *Value {
	if i.run.depth >= depthLimit {
		return i.valueForReferenceCycle(expr)
	}
	i.run.depth++
	v := i.evalSyntax(e, expr)
	i.run.depth--
	if i.run.soleTrackedInput != nil {
		v = i.refine(e, expr, v)
	}
	return v
}

func (i *moduleInstance) evalSyntax(e *env, expr hclsyntax.Expression) *Value {
	switch x := expr.(type) {
	case nil, *hclsyntax.LiteralValueExpr:
		return untainted
	case *hclsyntax.ScopeTraversalExpr:
		return i.evalReference(e, x.Traversal)
	case *hclsyntax.RelativeTraversalExpr:
		return i.applySteps(i.taintsOf(e, x.Source), x.Traversal)
	case *hclsyntax.ParenthesesExpr:
		return i.taintsOf(e, x.Expression)
	case *hclsyntax.TemplateWrapExpr:
		return i.taintsOf(e, x.Wrapped)
	case *hclsyntax.TemplateExpr:
		return i.evalTemplate(e, x.Parts)
	case *hclsyntax.TemplateJoinExpr:
		return i.embeddedInText(i.taintsOf(e, x.Tuple).totalTaint())
	case *hclsyntax.ObjectConsKeyExpr:
		return i.evalObjectKey(e, x)
	case *hclsyntax.ObjectConsExpr:
		return i.evalObject(e, x)
	case *hclsyntax.TupleConsExpr:
		return i.evalTuple(e, x.Exprs)
	case *hclsyntax.FunctionCallExpr:
		return i.evalCall(e, x)
	case *hclsyntax.ConditionalExpr:
		return i.evalConditional(e, x)
	case *hclsyntax.BinaryOpExpr:
		return i.evalBinary(e, x)
	case *hclsyntax.UnaryOpExpr:
		return valueWithTaint(i.taintsOf(e, x.Val).totalTaint())
	case *hclsyntax.IndexExpr:
		return i.evalIndex(e, x)
	case *hclsyntax.SplatExpr:
		return i.evalSplat(e, x)
	case *hclsyntax.ForExpr:
		return i.evalFor(e, x)
	case *hclsyntax.AnonSymbolExpr:
		return e.lookupSplatItem(x)
	}
	return i.evalUnsupported(e, expr)
}

// evalUnsupported handles other kinds of expression, which may depend on anything that they refer to.
func (i *moduleInstance) evalUnsupported(e *env, expr hclsyntax.Expression) *Value {
	var t Taint
	for _, ref := range expr.Variables() {
		t = join(t, i.evalReference(e, ref).totalTaint())
	}
	return valueWithTaint(t.atMost(Maybe))
}

func (i *moduleInstance) evalTemplate(e *env, parts []hclsyntax.Expression) *Value {
	var t Taint
	for _, p := range parts {
		t = join(t, i.taintsOf(e, p).totalTaint())
	}
	if len(parts) == 1 {
		return valueWithTaint(t)
	}
	return i.embeddedInText(t)
}

func (i *moduleInstance) embeddedInText(t Taint) *Value {
	t.payloadEncodings = encodingAfterEmbedding.apply(t.payloadEncodings)
	return valueWithTaint(t)
}

// valueForReferenceCycle stands in for a value that is needed while it is being computed. It may depend on every
// input that part refers to.
func (i *moduleInstance) valueForReferenceCycle(part hclsyntax.Node) *Value {
	if part == nil {
		return untainted
	}
	var t Taint
	for _, name := range i.transitiveReferences(part).Inputs {
		t.maybe |= i.run.trackedInputBits[name]
	}
	return valueWithTaint(t)
}
