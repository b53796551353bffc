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

const (
	bytesPerStep  = 100
	stepsPerBlock = 100
)

// spend reports whether the run may go on.
func (r *Run) spend(steps int) bool {
	r.steps += steps
	if r.steps > maxSteps || r.depth > maxDepth {
		r.evaluator.exhausted = true
	}
	return !r.evaluator.exhausted
}

// operand is a part of an expression that HCL hands back for evaluation.
type operand struct {
	hclsyntax.Expression
	scope *scope
	// prepare makes the value fit for its use.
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

func gapIfUnknown(v cty.Value) cty.Value {
	if !v.IsKnown() {
		return cty.StringVal(Gap)
	}
	if e := exportOf(v); e != nil {
		return e.asText()
	}
	return v
}

// templatePart spells a positive whole number itself, because HCL's way allows for any precision and takes long.
func templatePart(v cty.Value) cty.Value {
	if present(v) && v.Type() == cty.Number {
		if n, accuracy := v.AsBigFloat().Int64(); accuracy == big.Exact && n > 0 && n <= math.MaxInt32 {
			return cty.StringVal(strconv.FormatInt(n, 10))
		}
	}
	return gapIfUnknown(v)
}

// memberID matches a text that ends in the number of a member. Whatever fills its gaps, it differs from
// that of any other member, so it can be a key.
var memberID = regexp.MustCompile(`\d{4}$`)

func exactKey(v cty.Value) cty.Value {
	if text, _ := Text(v); partial(text) && memberID.MatchString(text) {
		return v
	}
	return Exact(v)
}

// knownKeys hides a collection that may have other keys than it shows.
func knownKeys(v cty.Value) cty.Value {
	mayDiffer := isOpen(v) || v.Type().IsSetType()
	if mayDiffer && !v.IsWhollyKnown() {
		return cty.DynamicVal
	}
	return v
}

func constant(v cty.Value, at hcl.Range) hclsyntax.Expression {
	return &hclsyntax.LiteralValueExpr{Val: v, SrcRange: at}
}

func (s *scope) evaluate(expr hclsyntax.Expression, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	if !s.run.spend(1) {
		return cty.DynamicVal, nil
	}

	s.run.depth++
	v, diags := s.step(expr, names)
	s.run.depth--

	if diags.HasErrors() {
		return cty.DynamicVal, diags[:1]
	}
	return v, nil
}

func (s *scope) step(expr hclsyntax.Expression, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	switch x := expr.(type) {
	case *hclsyntax.LiteralValueExpr:
		s.run.trace(x.Val, x.SrcRange)
		return x.Val, nil
	case *hclsyntax.AnonSymbolExpr:
		return x.Value(names)
	case *hclsyntax.ParenthesesExpr:
		return s.evaluate(x.Expression, names)
	case *hclsyntax.TemplateWrapExpr:
		return s.evaluate(x.Wrapped, names)
	case *hclsyntax.ObjectConsKeyExpr:
		if name := hcl.ExprAsKeyword(x.Wrapped); name != "" && !x.ForceNonLiteral {
			s.run.trace(cty.StringVal(name), x.Range())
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
		return s.index(x, names)
	case *hclsyntax.ConditionalExpr:
		return s.conditional(x, names)
	case *hclsyntax.FunctionCallExpr:
		return s.paidFor(s.function(x, names))
	case *hclsyntax.TemplateExpr:
		if x.IsStringLiteral() {
			return s.step(x.Parts[0], names)
		}
	}
	return s.paidFor(s.withOperands(expr).Value(names))
}

// paidFor charges for a new value, so that one which doubles at each step comes to an end.
func (s *scope) paidFor(v cty.Value, diags hcl.Diagnostics) (cty.Value, hcl.Diagnostics) {
	if diags.HasErrors() || !s.run.spend(weight(v)) {
		return cty.DynamicVal, diags
	}
	if v.Type() == cty.String && language.Oversized(v) {
		return cty.DynamicVal, nil
	}
	return v, nil
}

// withOperands copies one node, so that HCL evaluates it and this package its parts.
func (s *scope) withOperands(expr hclsyntax.Expression) hclsyntax.Expression {
	switch x := expr.(type) {
	case *hclsyntax.TemplateExpr:
		return &hclsyntax.TemplateExpr{Parts: s.operands(x.Parts, templatePart), SrcRange: x.SrcRange}
	case *hclsyntax.TemplateJoinExpr:
		return &hclsyntax.TemplateJoinExpr{Tuple: s.operand(x.Tuple, unchanged)}
	case *hclsyntax.TupleConsExpr:
		return &hclsyntax.TupleConsExpr{Exprs: s.operands(x.Exprs, unchanged), SrcRange: x.SrcRange}
	case *hclsyntax.UnaryOpExpr:
		return &hclsyntax.UnaryOpExpr{Op: x.Op, Val: s.operand(x.Val, Exact), SrcRange: x.SrcRange}
	case *hclsyntax.BinaryOpExpr:
		return &hclsyntax.BinaryOpExpr{Op: x.Op, LHS: s.operand(x.LHS, Exact), RHS: s.operand(x.RHS, Exact), SrcRange: x.SrcRange}
	case *hclsyntax.ObjectConsExpr:
		out := &hclsyntax.ObjectConsExpr{SrcRange: x.SrcRange}
		for _, item := range x.Items {
			out.Items = append(out.Items, hclsyntax.ObjectConsItem{KeyExpr: s.operand(item.KeyExpr, Exact), ValueExpr: s.operand(item.ValueExpr, unchanged)})
		}
		return out
	case *hclsyntax.SplatExpr:
		out := *x
		out.Source = s.operand(x.Source, splatSource)
		out.Each = s.operand(x.Each, unchanged)
		return &out
	case *hclsyntax.ForExpr:
		out := *x
		out.CollExpr = s.operand(x.CollExpr, keyed)
		if x.KeyVar == "" {
			out.CollExpr = s.operand(x.CollExpr, listed)
		}
		out.KeyExpr = s.operand(x.KeyExpr, exactKey)
		out.ValExpr = s.operand(x.ValExpr, unchanged)
		out.CondExpr = s.operand(x.CondExpr, Exact)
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

func (s *scope) index(x *hclsyntax.IndexExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	source, failed := s.evaluate(x.Collection, names)
	key, keyFailed := s.evaluate(x.Key, names)
	failed = slices.Concat(failed, keyFailed)

	if text, isText := Text(key); isText && hasKey(source, text) {
		return source.GetAttr(text), failed
	}
	key = Exact(key)
	if !key.IsKnown() {
		if element, found := underAnyKey(source); found {
			return element, failed
		}
		return s.anyElement(source, x.Key), failed
	}

	v, diags := traverse(source, hcl.Traversal{hcl.TraverseIndex{Key: key, SrcRange: x.SrcRange}})
	return v, slices.Concat(failed, diags)
}

func hasKey(v cty.Value, key string) bool {
	return iterable(v) && v.Type().IsObjectType() && v.Type().HasAttribute(key)
}

func traverse(v cty.Value, steps hcl.Traversal) (cty.Value, hcl.Diagnostics) {
	for _, step := range steps {
		if e := exportOf(v); e != nil {
			v = e.at(keyOf(step))
			continue
		}

		next, diags := step.TraversalStep(v)
		if !diags.HasErrors() {
			v = next
			continue
		}
		if element, found := underAnyKey(v); found {
			v = element
			continue
		}
		if isOpen(v) && !v.IsNull() {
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

func (s *scope) conditional(x *hclsyntax.ConditionalExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	if s.run.assumed != nil {
		return s.assumedBranch(x, names)
	}

	choice := *x
	choice.Condition = s.operand(x.Condition, Exact)
	choice.TrueResult = constant(cty.True, x.SrcRange)
	choice.FalseResult = constant(cty.False, x.SrcRange)
	outer := s.run.beginReading()
	holds, diags := choice.Value(names)
	if s.run.endReading(outer)&ownVariables != 0 || !holds.IsKnown() {
		s.run.current.reads |= openCondition
	}
	if diags.HasErrors() || !holds.IsKnown() {
		return cty.DynamicVal, diags
	}

	taken, other := x.TrueResult, x.FalseResult
	if holds.False() {
		taken, other = other, taken
	}
	v, diags := s.evaluate(taken, names)
	if !v.IsWhollyKnown() || s.run.tracing {
		return v, diags
	}
	if v.Type() == cty.String {
		return v, nil // no other type prevails over that
	}

	// The other branch has a say in the type. A conflict proves nothing, as the types of a provider's attributes are guessed.
	unused, _ := s.evaluate(other, names)
	unused = withoutExports(unused)
	if v.Type().Equals(unused.Type()) || !unused.IsWhollyKnown() {
		return v, nil
	}
	choice.Condition = constant(cty.True, x.SrcRange)
	choice.TrueResult = constant(v, x.SrcRange)
	choice.FalseResult = constant(unused, x.SrcRange)
	if unified, conflict := choice.Value(names); !conflict.HasErrors() {
		return unified, nil
	}
	return v, nil
}
