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

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/language"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// An evaluation has a budget of steps. These constants set the cost of data and of blocks.
const (
	bytesPerStep  = 100
	stepsPerBlock = 100
)

// spendSteps charges work to the run's budget, and reports whether any is left.
func (r *Run) spendSteps(steps int) bool {
	r.steps += steps
	if r.steps > maxSteps || r.depth > maxDepth {
		r.evaluator.exhausted = true
	}
	return !r.evaluator.exhausted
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
// known. An export (a part of the simulated captf_cluster_outputs) becomes text too.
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

// memberID matches a text that ends in a simulated member's number. Such a text is unique even if parts
// of it are unknown, so it can be a key.
var memberID = regexp.MustCompile(`\d{4}$`)

func objectKey(v cty.Value) cty.Value {
	if text, _ := AsString(v); isPartlyKnown(text) && memberID.MatchString(text) {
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

// evaluate returns the value of expr. names binds iterators. Unlike in HCL, a string keeps its known
// parts if others are unknown.
func (s *scope) evaluate(expr hclsyntax.Expression, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	if !s.run.spendSteps(1) {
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

// chargeForValue charges the run for the size of a new value, so that one which doubles at each step
// exhausts the budget.
func (s *scope) chargeForValue(v cty.Value, diags hcl.Diagnostics) (cty.Value, hcl.Diagnostics) {
	if diags.HasErrors() || !s.run.spendSteps(costInSteps(v)) {
		return cty.DynamicVal, diags
	}
	if v.Type() == cty.String && language.Oversized(v) {
		return cty.DynamicVal, nil
	}
	return v, nil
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
		out.CollExpr = s.operand(x.CollExpr, forIterationByKey)
		if x.KeyVar == "" {
			out.CollExpr = s.operand(x.CollExpr, forIterationByValue)
		}
		out.KeyExpr = s.operand(x.KeyExpr, objectKey)
		out.ValExpr = s.operand(x.ValExpr, unchanged)
		out.CondExpr = s.operand(x.CondExpr, PartialToUnknown)
		return &out
	}
	return constant(cty.DynamicVal, expr.Range())
}

func splatSource(v cty.Value) cty.Value {
	if e := exportOf(v); e != nil {
		return e.asList()
	}
	return v
}

// evalIndex evaluates collection[key]. For an unknown key, it returns the element that stands for all
// keys, if there is one, or else the element that the run assumes.
func (s *scope) evalIndex(x *hclsyntax.IndexExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	source, failed := s.evaluate(x.Collection, names)
	key, keyFailed := s.evaluate(x.Key, names)
	failed = slices.Concat(failed, keyFailed)

	if text, isText := AsString(key); isText && hasKey(source, text) {
		return source.GetAttr(text), failed
	}
	key = PartialToUnknown(key)
	if !key.IsKnown() {
		if element, found := wildcardElement(source); found {
			return element, failed
		}
		return s.assumedElement(source, x.Key), failed
	}

	v, diags := traverse(source, hcl.Traversal{hcl.TraverseIndex{Key: key, SrcRange: x.SrcRange}})
	return v, slices.Concat(failed, diags)
}

func hasKey(v cty.Value, key string) bool {
	return iterable(v) && v.Type().IsObjectType() && v.Type().HasAttribute(key)
}

// traverse applies attribute and index steps to v. A missing attribute of a simulated object is
// unknown, and not an error.
func traverse(v cty.Value, steps hcl.Traversal) (cty.Value, hcl.Diagnostics) {
	for _, step := range steps {
		if e := exportOf(v); e != nil {
			v = e.child(keyOf(step))
			continue
		}

		next, diags := step.TraversalStep(v)
		if !diags.HasErrors() {
			v = next
			continue
		}
		if element, found := wildcardElement(v); found {
			v = element
			continue
		}
		if hasOtherUnknownAttributes(v) && !v.IsNull() {
			return cty.DynamicVal, nil
		}
		return cty.DynamicVal, diags
	}
	return v, nil
}

func keyOf(step hcl.Traverser) cty.Value {
	switch step := step.(type) {
	case hcl.TraverseAttr:
		return cty.StringVal(step.Name)
	case hcl.TraverseIndex:
		return step.Key
	}
	return cty.DynamicVal
}

// evalConditional evaluates a conditional. It records a condition as open if it is unknown or users can
// change it, so that later runs, which have assumedOutcomes, can try each branch.
func (s *scope) evalConditional(x *hclsyntax.ConditionalExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	if s.run.exploresBranches() {
		return s.evalAssumedBranch(x, names)
	}

	// Let HCL evaluate only the condition, with its usual conversions and errors.
	choice := *x
	choice.Condition = s.operand(x.Condition, PartialToUnknown)
	choice.TrueResult = constant(cty.True, x.SrcRange)
	choice.FalseResult = constant(cty.False, x.SrcRange)
	outer := s.run.beginTrackingDependencies()
	condition, diags := choice.Value(names)
	if s.run.endTrackingDependencies(outer).has(readsUserVariables) || !condition.IsKnown() {
		s.run.recordDependency(readsOpenCondition)
	}
	if diags.HasErrors() || !condition.IsKnown() {
		return cty.DynamicVal, diags
	}

	taken, other := x.TrueResult, x.FalseResult
	if condition.False() {
		taken, other = other, taken
	}
	v, diags := s.evaluate(taken, names)
	if !v.IsWhollyKnown() || s.run.recordsLiterals {
		return v, diags
	}
	if v.Type() == cty.String {
		return v, nil // The other branch cannot change this type.
	}

	unused, _ := s.evaluate(other, names)
	return unifyWithOtherBranch(x, v, withoutExports(unused)), nil
}

// unifyWithOtherBranch converts the result of a conditional to a type that fits its unused branch too,
// as Terraform does. A conflict is not an error, as the types of a provider's attributes are only guessed.
func unifyWithOtherBranch(x *hclsyntax.ConditionalExpr, taken, unused cty.Value) cty.Value {
	if taken.Type().Equals(unused.Type()) || !unused.IsWhollyKnown() {
		return taken
	}
	choice := *x
	choice.Condition = constant(cty.True, x.SrcRange)
	choice.TrueResult = constant(taken, x.SrcRange)
	choice.FalseResult = constant(unused, x.SrcRange)
	if unified, conflict := choice.Value(nil); !conflict.HasErrors() {
		return unified
	}
	return taken
}
