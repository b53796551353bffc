package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// ConditionMayRead reports whether a source (a tracked input) may reach the validation, precondition or
// postcondition at a position, in any call of its module. It tells the attributes of an object apart:
//
//	node      = { subnet = var.subnet, user_data = var.bootstrap_data }
//	condition = var.node.subnet != null # does not read var.bootstrap_data
func (v *View) ConditionMayRead(at hcl.Range, source string) bool {
	anyReads := func(i *moduleInstance, iterators *env, conditions []hclsyntax.Expression) bool {
		return slices.ContainsFunc(conditions, func(c hclsyntax.Expression) bool {
			if c == nil || c.Range() != at {
				return false
			}
			return readsSelf(c) || v.Of(i.taintsOf(iterators, c).totalTaint(), source) != No
		})
	}

	for _, i := range v.run.instances() {
		for _, variable := range i.module.Variables {
			if anyReads(i, nil, variable.Validations) {
				return true
			}
		}
		for _, o := range i.module.Outputs {
			if anyReads(i, nil, o.Preconditions) {
				return true
			}
		}
	}
	return slices.ContainsFunc(v.nodes, func(n *Node) bool {
		lifecycle := n.resource.Lifecycle
		return anyReads(n.instance, n.iteratorEnv(), slices.Concat(lifecycle.Preconditions, lifecycle.Postconditions))
	})
}

// readsSelf reports whether a postcondition reads its own resource, which the analysis does not follow.
func readsSelf(condition hclsyntax.Expression) bool {
	return slices.ContainsFunc(condition.Variables(), func(t hcl.Traversal) bool { return t.RootName() == "self" })
}
