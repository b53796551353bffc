package flow

import (
	"slices"
)

// CreatesFirst reports whether n has create_before_destroy. Terraform extends that setting to
// everything that a resource depends on. In that case, inheritedFrom is the dependent resource.
func (v *View) CreatesFirst(n *Node) (first bool, inheritedFrom *Node) {
	if n.createsFirst() {
		return true, nil
	}
	for _, other := range v.nodes {
		if other.createsFirst() && other.DependsOn(n) {
			return true, other
		}
	}
	return false, nil
}

func (n *Node) createsFirst() bool {
	x := n.resource.Lifecycle.CreateBeforeDestroy
	if x == nil {
		return false
	}
	return textOf(n.instance.fixedInputsScope.Value(x, nil)) == "true"
}

// DependsOn reports whether a resource refers to another, directly or indirectly.
func (n *Node) DependsOn(target *Node) bool {
	return slices.Contains(n.Behind(), target)
}
