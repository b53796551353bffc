package flow

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

const (
	equalTo = mark + "is" + mark
	below   = mark + "below" + mark
)

// truth is how a condition turns out.
func (q *question) truth(i *instance, x hclsyntax.Expression) bool {
	if v, known := truth(i.strict.Value(x, nil)); known {
		return v
	}
	if v, known := truth(i.likely.Value(x, nil)); known && q.usual {
		return v
	}

	i, x = i.resolve(x)
	switch x := x.(type) {
	case *hclsyntax.UnaryOpExpr:
		if x.Op == hclsyntax.OpLogicalNot {
			return !q.truth(i, x.Val)
		}
	case *hclsyntax.ConditionalExpr:
		return q.truth(i, pick(q.truth(i, x.Condition), x.TrueResult, x.FalseResult))
	case *hclsyntax.BinaryOpExpr:
		return q.binary(i, x)
	case *hclsyntax.FunctionCallExpr:
		list, isTuple := onlyTuple(x)
		if isTuple && x.Name == "alltrue" {
			return !slices.ContainsFunc(list, func(x hclsyntax.Expression) bool { return !q.truth(i, x) })
		}
		if isTuple && x.Name == "anytrue" {
			return slices.ContainsFunc(list, func(x hclsyntax.Expression) bool { return q.truth(i, x) })
		}
	}

	text, _ := i.spell(x)
	return q.ask(text)
}

// usually is truth with user variables at their defaults.
func (q *question) usually(i *instance, x hclsyntax.Expression) bool {
	before := q.usual
	q.usual = true
	defer func() { q.usual = before }()
	return q.truth(i, x)
}

func onlyTuple(x *hclsyntax.FunctionCallExpr) ([]hclsyntax.Expression, bool) {
	if len(x.Args) != 1 {
		return nil, false
	}
	list, ok := unwrap(x.Args[0]).(*hclsyntax.TupleConsExpr)
	if !ok {
		return nil, false
	}
	return list.Exprs, true
}

func (q *question) binary(i *instance, x *hclsyntax.BinaryOpExpr) bool {
	left := x.LHS
	right := x.RHS
	switch x.Op {
	case hclsyntax.OpLogicalAnd:
		return q.truth(i, left) && q.truth(i, right)
	case hclsyntax.OpLogicalOr:
		return q.truth(i, left) || q.truth(i, right)
	case hclsyntax.OpEqual:
		return q.equal(i, left, right)
	case hclsyntax.OpNotEqual:
		return !q.equal(i, left, right)
	case hclsyntax.OpLessThan:
		return q.less(i, left, right)
	case hclsyntax.OpGreaterThan:
		return q.less(i, right, left)
	case hclsyntax.OpLessThanOrEqual:
		return !q.less(i, right, left)
	case hclsyntax.OpGreaterThanOrEqual:
		return !q.less(i, left, right)
	}

	text, _ := i.spell(x)
	return q.ask(text)
}

func (q *question) equal(i *instance, a, b hclsyntax.Expression) bool {
	for _, side := range [][2]hclsyntax.Expression{{a, b}, {b, a}} {
		if v := i.strict.Value(side[1], nil); v.IsWhollyKnown() {
			if want, isBool := truth(v); isBool {
				return q.truth(i, side[0]) == want
			}
			text, _ := i.spell(side[0])
			return q.ask(text + equalTo + textOf(v))
		}
	}
	texts := []string{}
	for _, x := range []hclsyntax.Expression{a, b} {
		text, _ := i.spell(x)
		texts = append(texts, text)
	}
	slices.Sort(texts)
	return q.ask(strings.Join(texts, mark+"=="+mark))
}

func (q *question) less(i *instance, a, b hclsyntax.Expression) bool {
	left, _ := i.spell(a)
	right, _ := i.spell(b)
	return q.ask(left + below + right)
}

// exists tells whether a resource has instances.
func (q *question) exists(n *Node) bool {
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

func (q *question) hasInstances(i *instance, r module.Repetition) bool {
	if r.Count != nil && !q.some(i, r.Count) {
		return false
	}
	if r.ForEach != nil && !q.some(i, r.ForEach) {
		return false
	}
	return r.Enabled == nil || q.truth(i, r.Enabled)
}

// some tells whether a number is positive, or a collection holds anything.
func (q *question) some(i *instance, x hclsyntax.Expression) bool {
	v := i.strict.Value(x, nil)
	if n, known := lengthOf(v); known {
		return n > 0
	}
	if v.IsWhollyKnown() && !v.IsNull() && v.Type() == cty.Number {
		return v.GreaterThan(cty.Zero).True()
	}

	i, x = i.resolve(x)
	switch x := x.(type) {
	case *hclsyntax.ConditionalExpr:
		return q.some(i, pick(q.truth(i, x.Condition), x.TrueResult, x.FalseResult))
	case *hclsyntax.FunctionCallExpr:
		if len(x.Args) == 1 && keepsEmptiness(x.Name) {
			return q.some(i, x.Args[0])
		}
	case *hclsyntax.TupleConsExpr:
		return len(x.Exprs) > 0
	case *hclsyntax.ObjectConsExpr:
		return len(x.Items) > 0
	case *hclsyntax.ForExpr:
		if x.CondExpr == nil {
			return q.some(i, x.CollExpr)
		}
		if !filtersByElement(x) {
			return q.some(i, x.CollExpr) && q.truth(i, x.CondExpr)
		}
	}

	text, _ := i.spell(x)
	return q.ask("some" + text)
}

// keepsEmptiness reports a function whose result is empty or 0 exactly if its argument is.
func keepsEmptiness(function string) bool {
	switch function {
	case "toset", "length", "keys":
		return true
	}
	return classes[function] == keeps || classes[function] == lists
}

func filtersByElement(x *hclsyntax.ForExpr) bool {
	return slices.ContainsFunc(x.CondExpr.Variables(), func(t hcl.Traversal) bool {
		return t.RootName() == x.KeyVar || t.RootName() == x.ValVar
	})
}

// null tells whether an argument has no value.
func (q *question) null(i *instance, x hclsyntax.Expression) bool {
	if v := i.strict.Value(x, nil); v.IsKnown() {
		return v.IsNull()
	}

	i, x = i.resolve(x)
	switch x := x.(type) {
	case *hclsyntax.ConditionalExpr:
		return q.null(i, pick(q.truth(i, x.Condition), x.TrueResult, x.FalseResult))
	case *hclsyntax.FunctionCallExpr:
		if classes[x.Name] == keeps && len(x.Args) == 1 {
			return q.null(i, x.Args[0])
		}
	}
	v := i.likely.Value(x, nil)
	return v.IsKnown() && v.IsNull()
}
