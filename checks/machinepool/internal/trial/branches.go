package trial

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// A Terraform module's user data must be right in every branch of its conditionals, but lint cannot know all
// conditions. So it evaluates the module several times. Each such run assumes other outcomes for the
// undecided conditions, and this file applies those assumptions.

// decideCondition returns true or false for a condition, even if it is unknown or users can change it.
// It splits the condition at !, && and ||, follows locals, and takes each undecided operand from the
// run's assumptions. So var.x == "" and var.x != "" get opposite answers throughout a module.
func (s *scope) decideCondition(condition hclsyntax.Expression, names *hcl.EvalContext) bool {
	v, dependencies, _ := s.evaluateTracked(condition, names) // a failure is unknown
	if FullyKnown(v) && (!dependencies.has(readsUserVariables) || s.isKnownForAnyUserVariables(condition)) {
		return isCertainlyTrue(v)
	}
	if !s.run.chargeSteps(stepsPerBlock) { // The budget is used up.
		return isCertainlyTrue(v)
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

// isKnownForAnyUserVariables reports whether users cannot change a condition. Dependencies are recorded
// for a whole local, so local.node.format == "ignition" seems to read var.size here:
//
//	node = { format = var.bootstrap_format, size = var.size }
func (s *scope) isKnownForAnyUserVariables(condition hclsyntax.Expression) bool {
	run := s.run.withUnknownUserVariables()
	v, _ := s.inRun(run).evaluate(condition, emptyContext()) // Iterators may hold defaults, so they are unknown too.
	return FullyKnown(v)
}

func isCertainlyTrue(v cty.Value) bool { return PartialToUnknown(v).RawEquals(cty.True) }

// assumeCondition returns the assumed outcome of a condition that cannot be split. withDefaults is its value
// with the defaults of all variables. Assumptions are kept for the positive form, the question: for a != b, that
// is "a == b?". Unless the run varies it, the answer follows from withDefaults, or is yes if that is unknown.
func (s *scope) assumeCondition(condition hclsyntax.Expression, withDefaults cty.Value) bool {
	question, negated := questionKey(condition)
	defaultAnswer := true
	if FullyKnown(withDefaults) {
		defaultAnswer = withDefaults.RawEquals(cty.True)
		if negated {
			defaultAnswer = !defaultAnswer
		}
	}

	answer := s.run.assumedOutcomes.chooseBool(s.instancePath+question, defaultAnswer)
	if negated {
		return !answer
	}
	return answer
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

// evalAssumedBranch evaluates the branch of a conditional that the run's assumptions select. An assumption
// changes no variable. In `var.x != null ? var.x : fallback`, var.x stays null even if the condition is assumed to
// be true. So if the selected branch is such an empty reference, or fails, the other one is used.
func (s *scope) evalAssumedBranch(x *hclsyntax.ConditionalExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	s.run.recordDependency(readsUndecidedCondition)
	taken, other := x.TrueResult, x.FalseResult
	if !s.decideCondition(x.Condition, names) {
		taken, other = other, taken
	}

	v, diags := s.evaluate(taken, names)
	if diags.HasErrors() || (isReferenceTestedBy(taken, x.Condition) && isCertainlyEmpty(v)) {
		return s.evaluate(other, names)
	}
	return v, nil
}

// isCertainlyEmpty is true for null, "" and the like. Simulated outputs of the cluster's module count as unknown.
func isCertainlyEmpty(v cty.Value) bool { return KnownText(exportsToUnknown(v)) == "" }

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
	const defaultIndex = 0
	question := s.instancePath + "[" + expressionKey(key) + "]"
	return elements[s.run.assumedOutcomes.choose(question, len(elements), defaultIndex)]
}
