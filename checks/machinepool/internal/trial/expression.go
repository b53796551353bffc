package trial

import (
	"math"
	"math/big"
	"regexp"
	"slices"
	"strconv"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// evaluate returns the value of expr. names binds iterators.
//
// In HCL, "aws:///${zone}/i-1" is wholly unknown if zone is. Here it keeps its known parts, with
// UnknownMark in place of zone. So this package walks the expression itself, and hands HCL one node at a
// time, with operands that are prepared for it. An operator gets them through PartialToUnknown, so that
// it never compares a mark as if it were real text.
func (s *scope) evaluate(expr hclsyntax.Expression, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	if !s.run.chargeSteps(1) {
		return cty.DynamicVal, nil
	}

	s.run.depth++
	v, diags := s.evalNode(expr, names)
	s.run.depth--

	if diags.HasErrors() {
		return cty.DynamicVal, diags[:1]
	}
	return v, nil
}

// evaluateTracked is like evaluate, and also returns what expr read.
func (s *scope) evaluateTracked(expr hclsyntax.Expression, names *hcl.EvalContext) (cty.Value, dependencySet, hcl.Diagnostics) {
	outer := s.run.beginTrackingDependencies()
	v, diags := s.evaluate(expr, names)
	return v, s.run.endTrackingDependencies(outer), diags
}

func (s *scope) evalNode(expr hclsyntax.Expression, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	switch x := expr.(type) {
	case *hclsyntax.LiteralValueExpr:
		s.run.recordLiteral(x.Val, x.SrcRange)
		return x.Val, nil
	case *hclsyntax.AnonSymbolExpr:
		return x.Value(names)
	case *hclsyntax.ParenthesesExpr:
		return s.evaluate(x.Expression, names)
	case *hclsyntax.TemplateWrapExpr:
		return s.evaluate(x.Wrapped, names)
	case *hclsyntax.ObjectConsKeyExpr:
		if name := hcl.ExprAsKeyword(x.Wrapped); name != "" && !x.ForceNonLiteral {
			s.run.recordLiteral(cty.StringVal(name), x.Range())
			return cty.StringVal(name), nil
		}
		return s.evaluate(x.Wrapped, names)
	case *hclsyntax.ScopeTraversalExpr:
		return traverse(s.resolve(x.Traversal, names))
	case *hclsyntax.RelativeTraversalExpr:
		source, failed := s.evaluate(x.Source, names)
		v, diags := traverse(source, x.Traversal)
		return v, slices.Concat(failed, diags)
	case *hclsyntax.IndexExpr:
		return s.evalIndex(x, names)
	case *hclsyntax.ConditionalExpr:
		return s.evalConditional(x, names)
	case *hclsyntax.FunctionCallExpr:
		return s.chargeForValue(s.evalCall(x, names))
	case *hclsyntax.TemplateExpr:
		if x.IsStringLiteral() {
			return s.evalNode(x.Parts[0], names)
		}
	}
	return s.chargeForValue(s.withOperands(expr).Value(names))
}

// withOperands returns a copy of one node, which HCL evaluates while this package evaluates its
// operands.
func (s *scope) withOperands(expr hclsyntax.Expression) hclsyntax.Expression {
	switch x := expr.(type) {
	case *hclsyntax.TemplateExpr:
		return &hclsyntax.TemplateExpr{Parts: s.operands(x.Parts, templatePart), SrcRange: x.SrcRange}
	case *hclsyntax.TemplateJoinExpr:
		return &hclsyntax.TemplateJoinExpr{Tuple: s.operand(x.Tuple, unchanged)}
	case *hclsyntax.TupleConsExpr:
		return &hclsyntax.TupleConsExpr{Exprs: s.operands(x.Exprs, unchanged), SrcRange: x.SrcRange}
	case *hclsyntax.UnaryOpExpr:
		return &hclsyntax.UnaryOpExpr{Op: x.Op, Val: s.operand(x.Val, PartialToUnknown), SrcRange: x.SrcRange}
	case *hclsyntax.BinaryOpExpr:
		return &hclsyntax.BinaryOpExpr{Op: x.Op, LHS: s.operand(x.LHS, PartialToUnknown), RHS: s.operand(x.RHS, PartialToUnknown), SrcRange: x.SrcRange}
	case *hclsyntax.ObjectConsExpr:
		out := &hclsyntax.ObjectConsExpr{SrcRange: x.SrcRange}
		for _, item := range x.Items {
			out.Items = append(out.Items, hclsyntax.ObjectConsItem{KeyExpr: s.operand(item.KeyExpr, PartialToUnknown), ValueExpr: s.operand(item.ValueExpr, unchanged)})
		}
		return out
	case *hclsyntax.SplatExpr:
		out := *x
		out.Source = s.operand(x.Source, splatSource)
		out.Each = s.operand(x.Each, unchanged)
		return &out
	case *hclsyntax.ForExpr:
		out := *x
		prepareCollection := forIterationByKey // for k, v in ...
		if x.KeyVar == "" {
			prepareCollection = forIterationByValue // for v in ...
		}
		out.CollExpr = s.operand(x.CollExpr, prepareCollection)
		out.KeyExpr = s.operand(x.KeyExpr, objectKey)
		out.ValExpr = s.operand(x.ValExpr, unchanged)
		out.CondExpr = s.operand(x.CondExpr, PartialToUnknown)
		return &out
	}
	return constant(cty.DynamicVal, expr.Range())
}

// operand wraps a subexpression, so that HCL calls back into this package to evaluate it.
type operand struct {
	hclsyntax.Expression
	scope *scope
	// prepare converts the value to what the enclosing expression can use.
	prepare func(cty.Value) cty.Value
}

// Value implements hcl.Expression.
func (o operand) Value(names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := o.scope.evaluate(o.Expression, names)
	return o.prepare(v), diags
}

func (s *scope) operand(expr hclsyntax.Expression, prepare func(cty.Value) cty.Value) hclsyntax.Expression {
	if expr == nil {
		return nil
	}
	return operand{expr, s, prepare}
}

func (s *scope) operands(list []hclsyntax.Expression, prepare func(cty.Value) cty.Value) []hclsyntax.Expression {
	return lists.Map(list, func(expr hclsyntax.Expression) hclsyntax.Expression { return operand{expr, s, prepare} })
}

func unchanged(v cty.Value) cty.Value { return v }

// markIfUnknown replaces an unknown value by UnknownMark, a placeholder that keeps the text around it
// known. An export is a part of var.captf_cluster_outputs, whose content only the real cluster knows. It
// has no type of its own, and takes the one that its use asks for: here, a string.
func markIfUnknown(v cty.Value) cty.Value {
	if !v.IsKnown() {
		return cty.StringVal(UnknownMark)
	}
	if e := exportOf(v); e != nil {
		return e.asText()
	}
	return v
}

// templatePart prepares a value for interpolation. It formats small positive integers itself, because
// HCL is slow at that.
func templatePart(v cty.Value) cty.Value {
	if isKnownNonNull(v) && v.Type() == cty.Number {
		if n, accuracy := v.AsBigFloat().Int64(); accuracy == big.Exact && n > 0 && n <= math.MaxInt32 {
			return cty.StringVal(strconv.FormatInt(n, 10))
		}
	}
	return markIfUnknown(v)
}

// endsInMemberNumber matches the ID of a simulated cloud instance, which ends in its index, such as 0002.
var endsInMemberNumber = regexp.MustCompile(`\d{4}$`)

// objectKey prepares the key of a for expression. A partly known key might equal another, so it becomes
// unknown. The ID of an instance is kept, because its index makes it unique.
func objectKey(v cty.Value) cty.Value {
	if text, _ := AsString(v); isPartlyKnown(text) && endsInMemberNumber.MatchString(text) {
		return v
	}
	return PartialToUnknown(v)
}

// unknownUnlessKeysKnown makes a set or object unknown if it may have more or other keys than it shows.
func unknownUnlessKeysKnown(v cty.Value) cty.Value {
	mayDiffer := hasOtherUnknownAttributes(v) || v.Type().IsSetType()
	if mayDiffer && !v.IsWhollyKnown() {
		return cty.DynamicVal
	}
	return v
}

func constant(v cty.Value, at hcl.Range) hclsyntax.Expression {
	return &hclsyntax.LiteralValueExpr{Val: v, SrcRange: at}
}

// splatSource makes an export a list, as in var.captf_cluster_outputs.subnets[*].id.
func splatSource(v cty.Value) cty.Value {
	if e := exportOf(v); e != nil {
		return e.asList()
	}
	return v
}
