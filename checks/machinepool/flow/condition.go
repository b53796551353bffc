package flow

import "github.com/hashicorp/hcl/v2/hclsyntax"

// Refuses tells whether the mode makes every apply fail that would have the
// resource: one of the validations, preconditions and postconditions that follow it
// holds in no case in which the resource exists. Maybe stands for conditions that only fail with user variables at their
// defaults, or that call a function nobody knows.
func (v *View) Refuses(n *Node) Certainty {
	if c, known := v.refused[n]; known {
		return c
	}
	v.refused[n] = v.refuses(n)
	return v.refused[n]
}

func (v *View) refuses(n *Node) Certainty {
	out := No
	for _, i := range v.run.instances() {
		for _, variable := range i.module.Variables {
			out = max(out, i.fails(variable.Validations, nil, n))
		}
		for _, o := range i.module.Outputs {
			out = max(out, i.fails(o.Preconditions, nil, n))
		}
	}
	for _, of := range v.nodes {
		l := of.resource.Lifecycle
		out = max(out, of.instance.fails(l.Preconditions, of, n), of.instance.fails(l.Postconditions, of, n))
	}
	return out
}

// fails looks for a condition that holds in no case in which a resource exists.
// Conditions of another one are asked only where that has instances.
func (i *instance) fails(conditions []hclsyntax.Expression, owner, n *Node) Certainty {
	out := No
	for _, c := range conditions {
		if c == nil || !i.strict.Decides(c) {
			continue
		}
		if holds, known := truth(i.strict.Value(c, nil)); known && holds {
			continue
		}
		out = max(out, Yes-i.canHold(c, owner, n))
	}
	return out
}

// canHold looks for a case in which a resource exists and a condition does not stand in its way.
func (i *instance) canHold(condition hclsyntax.Expression, owner, n *Node) Certainty {
	inSomeCase := func(holds func(*question, *instance, hclsyntax.Expression) bool) Certainty {
		_, found := possible(func(q *question) bool {
			if !q.exists(n) {
				return false
			}
			skipped := owner != nil && !q.exists(owner)
			return skipped || holds(q, i, condition)
		})
		return found
	}

	if found := inSomeCase((*question).truth); found != Yes {
		return found
	}
	callsUnknownFunction := len(i.valuesBehind(condition).functions) > 0
	if callsUnknownFunction || inSomeCase((*question).usually) == No {
		return Maybe
	}
	return Yes
}
