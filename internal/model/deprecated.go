package model

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"

// KeyLine is the line of the mapping key that leads to the value, 0 if there is none.
//
// Deprecated: Use [Value.Line].
func (v Value) KeyLine() int {
	if !v.Present() || v.node == 0 {
		return 0
	}
	at := int(v.node)
	parent := at - 1
	for v.tree.Next(parent) <= at {
		parent--
	}
	if v.tree.Kind(parent) != tree.Map {
		return 0
	}
	return v.tree.Position(at - 1).Line
}
