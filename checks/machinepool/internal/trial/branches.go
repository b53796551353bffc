package trial

import (
	"maps"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// A condition is open if its value is unknown, or rests on the default of a variable that users can
// set. A run may assume how such conditions turn out.

// assumptions are one outcome of the open conditions. The same question gets the same answer throughout.
type assumptions struct {
	// answers are by question. Any other gets its usual option, or the one before that if contrary is set.
	answers  map[string]int
	contrary bool
	asked    []question
}

type question struct {
	about           string
	options, answer int
}

func (a *assumptions) choose(about string, options, usual int) int {
	answer, given := a.answers[about]
	if !given {
		answer = usual
		if a.contrary {
			answer += options - 1
		}
	}
	answer %= options
	a.asked = append(a.asked, question{about, options, answer})
	return answer
}

// deviations are the other answers to each question that has not been varied yet.
func (a *assumptions) deviations(varied map[string]bool) []*assumptions {
	var out []*assumptions
	for _, q := range a.asked {
		if varied[q.about] {
			continue
		}
		varied[q.about] = true

		for option := range q.options {
			if option != q.answer {
				answers := map[string]int{q.about: option}
				maps.Copy(answers, a.answers)
				out = append(out, &assumptions{answers: answers, contrary: a.contrary})
			}
		}
	}
	return out
}

// assume decides a condition in a run with assumptions.
func (s *scope) assume(condition hclsyntax.Expression, names *hcl.EvalContext) bool {
	outer := s.run.beginReading()
	v, _ := s.evaluate(condition, names) // a failure is unknown
	read := s.run.endReading(outer)
	usually := Exact(v).RawEquals(cty.True)
	if Certain(v) && read&ownVariables == 0 || !s.run.spend(stepsPerBlock) {
		return usually
	}

	switch x := condition.(type) {
	case *hclsyntax.ParenthesesExpr:
		return s.assume(x.Expression, names)
	case *hclsyntax.UnaryOpExpr:
		return !s.assume(x.Val, names)
	case *hclsyntax.BinaryOpExpr:
		switch x.Op {
		case hclsyntax.OpLogicalAnd:
			return s.assume(x.LHS, names) && s.assume(x.RHS, names)
		case hclsyntax.OpLogicalOr:
			return s.assume(x.LHS, names) || s.assume(x.RHS, names)
		}
	case *hclsyntax.ScopeTraversalExpr:
		if l := s.localOf(x.Traversal); l != nil && len(x.Traversal) == 2 {
			return s.assume(l.Expr, noNames())
		}
	}

	about, negated := questionOf(condition)
	usual := 0
	if Certain(v) && usually == negated {
		usual = 1
	}
	holds := s.run.assumed.choose(s.path+about, 2, usual) == 0
	return holds != negated
}

// questionOf words a comparison and its opposite alike.
func questionOf(condition hclsyntax.Expression) (about string, negated bool) {
	x, isComparison := condition.(*hclsyntax.BinaryOpExpr)
	if !isComparison {
		return spell(condition), false
	}

	left := spell(x.LHS)
	right := spell(x.RHS)
	switch {
	case x.Op == hclsyntax.OpEqual:
		return left + "==" + right, false
	case x.Op == hclsyntax.OpNotEqual, x.Op == hclsyntax.OpGreaterThan && right == "0":
		return left + "==" + right, true
	}
	return x.Range().String(), false
}

// spell lists the references, literals and functions of an expression.
func spell(expr hclsyntax.Expression) string {
	var words []string
	_ = hclsyntax.VisitAll(expr, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
		switch x := node.(type) {
		case *hclsyntax.ScopeTraversalExpr:
			words = append(words, module.TraversalText(x.Traversal))
		case *hclsyntax.LiteralValueExpr:
			words = append(words, Sketch(x.Val))
		case *hclsyntax.FunctionCallExpr:
			words = append(words, x.Name)
		}
		return nil
	})
	return strings.Join(words, " ")
}

// assumedBranch evaluates a conditional in a run with assumptions. A branch that does not work with
// the defaults, as var.x in `var.x != null ? var.x : fallback`, is never taken with them.
func (s *scope) assumedBranch(x *hclsyntax.ConditionalExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	s.run.current.reads |= openCondition
	taken, other := x.TrueResult, x.FalseResult
	if !s.assume(x.Condition, names) {
		taken, other = other, taken
	}

	v, diags := s.evaluate(taken, names)
	_, isReference := taken.(*hclsyntax.ScopeTraversalExpr)
	tested := isReference && strings.Contains(spell(x.Condition), spell(taken))
	if diags.HasErrors() || tested && Sketch(withoutExports(v)) == "" {
		return s.evaluate(other, names)
	}
	return v, nil
}

// anyElement stands for the element of a collection under an unknown key.
func (s *scope) anyElement(collection cty.Value, key hclsyntax.Expression) cty.Value {
	if !iterable(collection) || collection.LengthInt() == 0 {
		return cty.DynamicVal
	}
	s.run.current.reads |= openCondition
	if s.run.assumed == nil {
		return cty.DynamicVal
	}

	elements := collection.AsValueSlice()
	return elements[s.run.assumed.choose(s.path+"["+spell(key)+"]", len(elements), 0)]
}

// settable begins the name under which a template's context notes that a variable rests on a default.
const settable = "\ue005"

// noteSettable lets the conditions in a template be as open as they would be outside.
func (s *scope) noteSettable(variables map[string]cty.Value, written hclsyntax.Expression, names *hcl.EvalContext) {
	object, isObject := written.(*hclsyntax.ObjectConsExpr)
	if !isObject || s.run.assumed == nil {
		return
	}

	traced := len(s.run.literals)
	for _, item := range object.Items {
		outer := s.run.beginReading()
		s.value(item.ValueExpr, names)
		if s.run.endReading(outer)&ownVariables != 0 {
			variables[settable+module.KeyText(item.KeyExpr)] = cty.True
		}
	}
	s.run.literals = s.run.literals[:traced]
}
