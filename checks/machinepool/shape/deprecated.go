package shape

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Known reports whether the alternative could be followed to its end.
//
// Deprecated: Compare Expr with nil.
func (a Alternative) Known() bool { return a.Expr != nil }

// Position is where the expression is written.
//
// Deprecated: Use [module.Position].
func (n Node) Position() model.Position {
	if n.Expr == nil {
		return model.Position{}
	}
	return module.Position(n.Expr.Range())
}

// Open reports whether an object constructor has computed keys.
//
// Deprecated: Use [module.KeyText].
func Open(o *hclsyntax.ObjectConsExpr) bool {
	return slices.ContainsFunc(o.Items, func(item hclsyntax.ObjectConsItem) bool { return module.KeyText(item.KeyExpr) == "" })
}
