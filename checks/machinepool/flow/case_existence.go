package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// exists reports whether a resource, and every module call around it, has instances.
//
// With `count = var.on ? 1 : 0`, that depends on the user. So the module is analyzed once for each case: with
// var.on assumed to be true, and to be false. q holds the assumptions of one case, by the text of the condition.
func (q *caseEvaluator) exists(n *Node) bool {
	r := n.resource.Repetition // its count, for_each and enabled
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

// nonEmptyPrefix goes before the text of a value, to make the key of the assumption "this is not empty".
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

	// The value is unknown, so look at the expression that defines it. That may be in another module.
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

	// The expression shows no more, so its emptiness is an assumption of its own.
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
