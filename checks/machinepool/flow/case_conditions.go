package flow

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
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

// exists reports whether a resource, and every module call around it, has instances in q's case.
func (q *caseEvaluator) exists(n *Node) bool {
	r := n.resource.Repetition
	for i := n.instance; ; i = i.parent {
		if !q.hasInstances(i, r) {
			return false
		}
		if i.parent == nil {
			return true
		}
		r = i.call.Repetition
	}
}

func (q *caseEvaluator) hasInstances(i *moduleInstance, r module.Repetition) bool {
	if r.Count != nil && !q.isNonEmpty(i, r.Count) {
		return false
	}
	if r.ForEach != nil && !q.isNonEmpty(i, r.ForEach) {
		return false
	}
	return r.Enabled == nil || q.isTrue(i, r.Enabled)
}

// nonEmptyPrefix turns the text of a value into that of the condition that it is not empty.
const nonEmptyPrefix = "some"

// isNonEmpty reports whether a number is positive, or a collection has elements, in q's case.
func (q *caseEvaluator) isNonEmpty(i *moduleInstance, x hclsyntax.Expression) bool {
	v := i.fixedInputsScope.Value(x, nil)
	if n, known := lengthOf(v); known {
		return n > 0
	}
	if v.IsWhollyKnown() && !v.IsNull() && v.Type() == cty.Number {
		return v.GreaterThan(cty.Zero).True()
	}

	i, x = i.resolve(x)
	switch x := x.(type) {
	case *hclsyntax.ConditionalExpr:
		return q.isNonEmpty(i, ifElse(q.isTrue(i, x.Condition), x.TrueResult, x.FalseResult))
	case *hclsyntax.FunctionCallExpr:
		if len(x.Args) == 1 && keepsEmptiness(x.Name) {
			return q.isNonEmpty(i, x.Args[0])
		}
	case *hclsyntax.TupleConsExpr:
		return len(x.Exprs) > 0
	case *hclsyntax.ObjectConsExpr:
		return len(x.Items) > 0
	case *hclsyntax.ForExpr:
		if x.CondExpr == nil {
			return q.isNonEmpty(i, x.CollExpr)
		}
		if !filtersByElement(x) {
			return q.isNonEmpty(i, x.CollExpr) && q.isTrue(i, x.CondExpr)
		}
	}

	text, _ := i.canonicalText(x)
	return q.assumedOutcome(nonEmptyPrefix + text)
}

// keepsEmptiness reports a function whose result is empty or 0 exactly if its argument is.
func keepsEmptiness(function string) bool {
	switch function {
	case "toset", "length", "keys":
		return true
	}
	return functionClasses[function] == returnsArgument || functionClasses[function] == rearrangesList
}

func filtersByElement(x *hclsyntax.ForExpr) bool {
	return slices.ContainsFunc(x.CondExpr.Variables(), func(t hcl.Traversal) bool {
		return t.RootName() == x.KeyVar || t.RootName() == x.ValVar
	})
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
