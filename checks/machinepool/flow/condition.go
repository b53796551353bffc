package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// Refuses returns how certain it is that a validation, precondition or postcondition fails whenever the
// resource n exists, given the input values that the view fixes. That is how a module declines a feature
// such as autoscaling. For a view in which var.on is true:
//
//	!var.on                                   Yes
//	var.s == "x" || !var.on                   No, because some value of s passes
//	!var.on || var.flag                       Maybe, if flag is a user variable that is false by default
//	!var.on || provider::acme::valid(var.s)   Maybe, because the function is unknown
func (v *View) Refuses(n *Node) Certainty {
	if c, known := v.refusesCache[n]; known {
		return c
	}
	v.refusesCache[n] = v.computeRefuses(n)
	return v.refusesCache[n]
}

func (v *View) computeRefuses(n *Node) Certainty {
	out := No // No < Maybe < Yes, so max means "or".
	for _, i := range v.run.instances() {
		for _, variable := range i.module.Variables {
			out = max(out, i.anyAlwaysFails(variable.Validations, nil, n))
		}
		for _, o := range i.module.Outputs {
			out = max(out, i.anyAlwaysFails(o.Preconditions, nil, n))
		}
	}
	for _, owner := range v.nodes {
		l := owner.resource.Lifecycle
		out = max(out, owner.instance.anyAlwaysFails(l.Preconditions, owner, n), owner.instance.anyAlwaysFails(l.Postconditions, owner, n))
	}
	return out
}

// anyAlwaysFails returns how certain it is that one of the conditions fails whenever n exists. owner is
// the resource that declares them, or nil.
func (i *moduleInstance) anyAlwaysFails(conditions []hclsyntax.Expression, owner, n *Node) Certainty {
	out := No
	for _, c := range conditions {
		dependsOnFixedInputs := c != nil && i.fixedInputsScope.Decides(c)
		if !dependsOnFixedInputs {
			continue
		}
		if holds, known := asBool(i.fixedInputsScope.Value(c, nil)); known && holds {
			continue
		}
		out = max(out, Not(i.canPass(c, owner, n)))
	}
	return out
}

// canPass returns how certain it is that a user can have the resource n and still pass the condition.
func (i *moduleInstance) canPass(condition hclsyntax.Expression, owner, n *Node) Certainty {
	if found := i.passesInSomeCase(condition, owner, n, (*caseEvaluator).isTrue); found != Yes {
		return found
	}
	if len(i.directReferences(condition).unknownCalls) > 0 {
		return Maybe
	}
	if i.passesInSomeCase(condition, owner, n, (*caseEvaluator).isTrueWithDefaults) == No {
		return Maybe // It passes only if users override a default.
	}
	return Yes
}

// conditionTest evaluates a condition under the assumptions of a caseEvaluator.
type conditionTest func(*caseEvaluator, *moduleInstance, hclsyntax.Expression) bool

// passesInSomeCase tries true and false for each unknown test, such as var.s == "x". It looks for a combination
// (a case) in which n exists and the condition holds. Terraform skips the conditions of a resource without instances.
func (i *moduleInstance) passesInSomeCase(condition hclsyntax.Expression, owner, n *Node, holds conditionTest) Certainty {
	_, found := findCase(func(q *caseEvaluator) bool {
		if !q.exists(n) {
			return false
		}
		skipped := owner != nil && !q.exists(owner)
		return skipped || holds(q, i, condition)
	})
	return found
}
