package trial

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// decideCondition returns true or false for a condition, even if it is unknown or users can change it.
// It splits the condition at !, && and ||, follows locals, and takes each undecided operand from the
// run's assumptions. So var.x == "" and var.x != "" get opposite answers throughout a module.
func (s *scope) decideCondition(condition hclsyntax.Expression, names *hcl.EvalContext) bool {
	v, read, _ := s.evaluateTracked(condition, names) // a failure is unknown
	isDecided := FullyKnown(v) && !read.has(readsUserVariables)
	if isDecided || !s.run.chargeSteps(stepsPerBlock) {
		return PartialToUnknown(v).RawEquals(cty.True)
	}

	switch x := condition.(type) {
	case *hclsyntax.ParenthesesExpr:
		return s.decideCondition(x.Expression, names)
	case *hclsyntax.UnaryOpExpr:
		return !s.decideCondition(x.Val, names)
	case *hclsyntax.BinaryOpExpr:
		switch x.Op {
		case hclsyntax.OpLogicalAnd:
			return s.decideCondition(x.LHS, names) && s.decideCondition(x.RHS, names)
		case hclsyntax.OpLogicalOr:
			return s.decideCondition(x.LHS, names) || s.decideCondition(x.RHS, names)
		}
	case *hclsyntax.ScopeTraversalExpr:
		if l := s.localOf(x.Traversal); l != nil && len(x.Traversal) == 2 {
			return s.decideCondition(l.Expr, emptyContext())
		}
	}

	return s.assumeCondition(condition, v)
}

// assumeCondition returns the assumed outcome of a condition that cannot be split. withDefaults is its
// value with the defaults of all variables, which is the default answer if it is known.
func (s *scope) assumeCondition(condition hclsyntax.Expression, withDefaults cty.Value) bool {
	key, negated := questionKey(condition)
	key = s.instancePath + key
	isUnknown := !FullyKnown(withDefaults)
	isTrue := withDefaults.RawEquals(cty.True)
	if negated {
		return !s.run.assumedOutcomes.chooseBool(key, isUnknown || !isTrue)
	}
	return s.run.assumedOutcomes.chooseBool(key, isUnknown || isTrue)
}

// questionKey identifies a condition among the assumptions. a != b is the negation of a == b, and a > 0,
// which usually tests a length, that of a == 0.
func questionKey(condition hclsyntax.Expression) (key string, negated bool) {
	x, isComparison := condition.(*hclsyntax.BinaryOpExpr)
	if !isComparison {
		return expressionKey(condition), false
	}

	left := expressionKey(x.LHS)
	right := expressionKey(x.RHS)
	switch {
	case x.Op == hclsyntax.OpEqual:
		return left + "==" + right, false
	case x.Op == hclsyntax.OpNotEqual, x.Op == hclsyntax.OpGreaterThan && right == "0":
		return left + "==" + right, true
	}
	return x.Range().String(), false
}

// expressionKey identifies an expression by its references, literals and function names.
func expressionKey(expr hclsyntax.Expression) string {
	var words []string
	_ = hclsyntax.VisitAll(expr, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
		switch x := node.(type) {
		case *hclsyntax.ScopeTraversalExpr:
			words = append(words, module.TraversalText(x.Traversal))
		case *hclsyntax.LiteralValueExpr:
			words = append(words, KnownText(x.Val))
		case *hclsyntax.FunctionCallExpr:
			words = append(words, x.Name)
		}
		return nil
	})
	return strings.Join(words, " ")
}

// evalAssumedBranch evaluates the branch of a conditional that the run's assumptions select. It falls
// back to the other branch if that one fails, or is a tested reference without a value, as var.x is by
// default in `var.x != null ? var.x : fallback`.
func (s *scope) evalAssumedBranch(x *hclsyntax.ConditionalExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	s.run.recordDependency(readsUndecidedCondition)
	taken, other := x.TrueResult, x.FalseResult
	if !s.decideCondition(x.Condition, names) {
		taken, other = other, taken
	}

	v, diags := s.evaluate(taken, names)
	if diags.HasErrors() || isReferenceTestedBy(taken, x.Condition) && KnownText(exportsToUnknown(v)) == "" {
		return s.evaluate(other, names)
	}
	return v, nil
}

func isReferenceTestedBy(branch, condition hclsyntax.Expression) bool {
	_, isReference := branch.(*hclsyntax.ScopeTraversalExpr)
	return isReference && strings.Contains(expressionKey(condition), expressionKey(branch))
}

// assumedElement returns the element that the run assumes for an unknown key, or an unknown value if it
// has no assumptions.
func (s *scope) assumedElement(collection cty.Value, key hclsyntax.Expression) cty.Value {
	if !iterable(collection) || collection.LengthInt() == 0 {
		return cty.DynamicVal
	}
	s.run.recordDependency(readsUndecidedCondition)
	if !s.run.exploresBranches() {
		return cty.DynamicVal
	}

	elements := collection.AsValueSlice()
	return elements[s.run.assumedOutcomes.choose(s.instancePath+"["+expressionKey(key)+"]", len(elements), 0)]
}
