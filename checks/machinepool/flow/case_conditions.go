package flow

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// A Case maps the texts of conditions to assumed outcomes. These separators join the operands of a
// comparison in such a text.
const (
	equalsSeparator = delimiter + "is" + delimiter
	lessSeparator   = delimiter + "below" + delimiter
)

// isTrue evaluates a condition whose inputs may be unknown. It splits the condition into basic parts,
// and looks up the outcome that q assumes for each. For example,
//
//	!var.on || var.other == "x"
//
// has the parts var.on and var.other == "x". A part is identified by its text with references expanded,
// so it has the same outcome wherever the module repeats it.
func (q *caseEvaluator) isTrue(i *moduleInstance, x hclsyntax.Expression) bool {
	if v, known := asBool(i.fixedInputsScope.Value(x, nil)); known {
		return v
	}
	if v, known := asBool(i.userDefaultsScope.Value(x, nil)); known && q.assumeDefaults {
		return v
	}

	i, x = i.resolve(x)
	switch x := x.(type) {
	case *hclsyntax.UnaryOpExpr:
		if x.Op == hclsyntax.OpLogicalNot {
			return !q.isTrue(i, x.Val)
		}
	case *hclsyntax.ConditionalExpr:
		return q.isTrue(i, ifElse(q.isTrue(i, x.Condition), x.TrueResult, x.FalseResult))
	case *hclsyntax.BinaryOpExpr:
		return q.isBinaryTrue(i, x)
	case *hclsyntax.FunctionCallExpr:
		list, isTuple := soleListArgument(x)
		if isTuple && x.Name == "alltrue" {
			return !slices.ContainsFunc(list, func(x hclsyntax.Expression) bool { return !q.isTrue(i, x) })
		}
		if isTuple && x.Name == "anytrue" {
			return slices.ContainsFunc(list, func(x hclsyntax.Expression) bool { return q.isTrue(i, x) })
		}
	}

	text, _ := i.canonicalText(x)
	return q.assumedOutcome(text)
}

func (q *caseEvaluator) isTrueWithDefaults(i *moduleInstance, x hclsyntax.Expression) bool {
	previous := q.assumeDefaults
	q.assumeDefaults = true
	defer func() { q.assumeDefaults = previous }()
	return q.isTrue(i, x)
}

func soleListArgument(x *hclsyntax.FunctionCallExpr) ([]hclsyntax.Expression, bool) {
	if len(x.Args) != 1 {
		return nil, false
	}
	list, ok := stripParentheses(x.Args[0]).(*hclsyntax.TupleConsExpr)
	if !ok {
		return nil, false
	}
	return list.Exprs, true
}

func (q *caseEvaluator) isBinaryTrue(i *moduleInstance, x *hclsyntax.BinaryOpExpr) bool {
	left := x.LHS
	right := x.RHS
	switch x.Op {
	case hclsyntax.OpLogicalAnd:
		return q.isTrue(i, left) && q.isTrue(i, right)
	case hclsyntax.OpLogicalOr:
		return q.isTrue(i, left) || q.isTrue(i, right)
	case hclsyntax.OpEqual:
		return q.isEqual(i, left, right)
	case hclsyntax.OpNotEqual:
		return !q.isEqual(i, left, right)
	case hclsyntax.OpLessThan:
		return q.isLess(i, left, right)
	case hclsyntax.OpGreaterThan:
		return q.isLess(i, right, left)
	case hclsyntax.OpLessThanOrEqual:
		return !q.isLess(i, right, left)
	case hclsyntax.OpGreaterThanOrEqual:
		return !q.isLess(i, left, right)
	}

	text, _ := i.canonicalText(x)
	return q.assumedOutcome(text)
}

func (q *caseEvaluator) isEqual(i *moduleInstance, a, b hclsyntax.Expression) bool {
	// Try each operand as the constant one.
	for _, operands := range []struct{ subject, constant hclsyntax.Expression }{{a, b}, {b, a}} {
		if v := i.fixedInputsScope.Value(operands.constant, nil); v.IsWhollyKnown() {
			if want, isBool := asBool(v); isBool {
				return q.isTrue(i, operands.subject) == want
			}
			text, _ := i.canonicalText(operands.subject)
			return q.assumedOutcome(text + equalsSeparator + textOf(v))
		}
	}
	// Neither is constant. Sort them, so that a == b and b == a have the same key.
	texts := []string{}
	for _, x := range []hclsyntax.Expression{a, b} {
		text, _ := i.canonicalText(x)
		texts = append(texts, text)
	}
	slices.Sort(texts)
	return q.assumedOutcome(strings.Join(texts, delimiter+"=="+delimiter))
}

func (q *caseEvaluator) isLess(i *moduleInstance, a, b hclsyntax.Expression) bool {
	left, _ := i.canonicalText(a)
	right, _ := i.canonicalText(b)
	return q.assumedOutcome(left + lessSeparator + right)
}

func (q *caseEvaluator) isNull(i *moduleInstance, x hclsyntax.Expression) bool {
	if v := i.fixedInputsScope.Value(x, nil); v.IsKnown() {
		return v.IsNull()
	}

	i, x = i.resolve(x)
	switch x := x.(type) {
	case *hclsyntax.ConditionalExpr:
		return q.isNull(i, ifElse(q.isTrue(i, x.Condition), x.TrueResult, x.FalseResult))
	case *hclsyntax.FunctionCallExpr:
		if functionClasses[x.Name] == returnsArgument && len(x.Args) == 1 {
			return q.isNull(i, x.Args[0])
		}
	}
	v := i.userDefaultsScope.Value(x, nil)
	return v.IsKnown() && v.IsNull()
}
