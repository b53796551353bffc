package trial

import (
	"maps"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// A condition is open if its value is unknown, or depends on the default of a variable that users can
// set. To cover all branches, a value is evaluated several times with different assumptions about those
// conditions.

// assumptions fix the outcome of the open conditions for one run.
type assumptions struct {
	// answers maps a question's key to the chosen option. Any other question gets its default option
	// or, with invertDefaults, another one.
	answers        map[string]int
	invertDefaults bool
	asked          []question
}

// exploresBranches reports whether the run assumes an outcome for each open condition. An ordinary run
// uses the defaults of variables, and leaves the result of an unknown condition unknown.
func (r *Run) exploresBranches() bool { return r.assumedOutcomes != nil }

// question is a choice between options that came up in a run, such as a condition (0 is true, 1 is
// false).
type question struct {
	key             string
	options, answer int
}

// choose returns the answer to a question, and records the question so that later runs can vary it.
func (a *assumptions) choose(key string, options, defaultOption int) int {
	answer, given := a.answers[key]
	if !given {
		answer = defaultOption
		if a.invertDefaults {
			answer += options - 1 // the previous option, wrapping around
		}
	}
	answer %= options
	a.asked = append(a.asked, question{key, options, answer})
	return answer
}

// chooseBool is like choose for a question with the answers true and false.
func (a *assumptions) chooseBool(key string, byDefault bool) bool {
	const optionTrue, optionFalse, options = 0, 1, 2
	defaultOption := optionFalse
	if byDefault {
		defaultOption = optionTrue
	}
	return a.choose(key, options, defaultOption) == optionTrue
}

// variations returns a copy of a for each other answer to each question that is not yet in varied.
func (a *assumptions) variations(varied map[string]bool) []*assumptions {
	var out []*assumptions
	for _, q := range a.asked {
		if varied[q.key] {
			continue
		}
		varied[q.key] = true

		for option := range q.options {
			if option != q.answer {
				answers := map[string]int{q.key: option}
				maps.Copy(answers, a.answers)
				out = append(out, &assumptions{answers: answers, invertDefaults: a.invertDefaults})
			}
		}
	}
	return out
}

// decideCondition returns the value of a condition, taking its open parts from the run's assumptions.
func (s *scope) decideCondition(condition hclsyntax.Expression, names *hcl.EvalContext) bool {
	v, read, _ := s.evaluateTracked(condition, names) // a failure is unknown
	trueByDefault := PartialToUnknown(v).RawEquals(cty.True)
	isClosed := FullyKnown(v) && !read.has(readsUserVariables)
	if isClosed || !s.run.spendSteps(stepsPerBlock) {
		return trueByDefault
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

	// a != b is asked as a == b. An unknown question is true by default.
	key, negated := questionKey(condition)
	holdsByDefault := !FullyKnown(v) || trueByDefault != negated
	holds := s.run.assumedOutcomes.chooseBool(s.instancePath+key, holdsByDefault)
	return holds != negated
}

// questionKey returns the same key for a comparison and its negation, so that their outcomes are
// consistent.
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
	s.run.recordDependency(readsOpenCondition)
	taken, other := x.TrueResult, x.FalseResult
	if !s.decideCondition(x.Condition, names) {
		taken, other = other, taken
	}

	v, diags := s.evaluate(taken, names)
	_, isReference := taken.(*hclsyntax.ScopeTraversalExpr)
	testedByCondition := isReference && strings.Contains(expressionKey(x.Condition), expressionKey(taken))
	if diags.HasErrors() || testedByCondition && KnownText(withoutExports(v)) == "" {
		return s.evaluate(other, names)
	}
	return v, nil
}

// assumedElement returns the element that the run assumes for an unknown key, or an unknown value if it
// has no assumptions.
func (s *scope) assumedElement(collection cty.Value, key hclsyntax.Expression) cty.Value {
	if !iterable(collection) || collection.LengthInt() == 0 {
		return cty.DynamicVal
	}
	s.run.recordDependency(readsOpenCondition)
	if !s.run.exploresBranches() {
		return cty.DynamicVal
	}

	elements := collection.AsValueSlice()
	return elements[s.run.assumedOutcomes.choose(s.instancePath+"["+expressionKey(key)+"]", len(elements), 0)]
}

// userSettablePrefix plus a name is defined in a template's context if that template variable depends
// on a user variable.
const userSettablePrefix = "\ue005"

// markUserSettable marks the template variables that depend on user variables, so that conditions on
// them stay open inside the template.
func (s *scope) markUserSettable(variables map[string]cty.Value, variablesExpr hclsyntax.Expression, names *hcl.EvalContext) {
	object, isObject := variablesExpr.(*hclsyntax.ObjectConsExpr)
	if !isObject || !s.run.exploresBranches() {
		return
	}

	literalCount := len(s.run.literals)
	for _, item := range object.Items {
		outer := s.run.beginTrackingDependencies()
		s.value(item.ValueExpr, names)
		if s.run.endTrackingDependencies(outer).has(readsUserVariables) {
			variables[userSettablePrefix+module.KeyText(item.KeyExpr)] = cty.True
		}
	}
	s.run.literals = s.run.literals[:literalCount] // Forget those that this second evaluation recorded.
}
