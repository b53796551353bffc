package flow

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

const resolveLimit = 50

// resolve follows a plain reference to the expression that defines it, and returns that with its module
// instance.
func (i *moduleInstance) resolve(x hclsyntax.Expression) (*moduleInstance, hclsyntax.Expression) {
	for range resolveLimit {
		x = stripParentheses(x)
		t, ok := x.(*hclsyntax.ScopeTraversalExpr)
		if !ok {
			break
		}
		where, definition, rest := i.definitionOf(t.Traversal)
		for ; definition != nil && len(rest) > 0; rest = rest[1:] {
			definition = attributeOf(definition, stepName(rest, 0))
		}
		if definition == nil {
			break
		}
		i, x = where, definition
	}
	return i, x
}

// definitionOf returns the expression that defines a local, a called module's input or an output, and
// the remaining steps of t. x is nil for any other reference.
func (i *moduleInstance) definitionOf(t hcl.Traversal) (where *moduleInstance, x hclsyntax.Expression, rest hcl.Traversal) {
	name := stepName(t, 1)
	switch t.RootName() {
	case "local":
		if l := i.module.Local(name); l != nil {
			return i, l.Expr, t[2:]
		}
	case "var":
		if i.parent != nil && i.call.Arguments[name] != nil {
			return i.parent, i.call.Arguments[name].Expr, t[2:]
		}
	case "module":
		if c := i.module.Call(name); c != nil && c.Module != nil && !c.Repeated() {
			if o := c.Module.Output(stepName(t, 2)); o != nil && o.Value != nil {
				return i.child(c), o.Value.Expr, t[3:]
			}
		}
	}
	return nil, nil, nil
}

// attributeOf returns the expression of an attribute if x is an object literal, or else nil.
func attributeOf(x hclsyntax.Expression, name string) hclsyntax.Expression {
	if object, ok := stripParentheses(x).(*hclsyntax.ObjectConsExpr); ok {
		for _, item := range object.Items {
			if module.KeyText(item.KeyExpr) == name {
				return item.ValueExpr
			}
		}
	}
	return nil
}

func stripParentheses(x hclsyntax.Expression) hclsyntax.Expression {
	for {
		p, ok := x.(*hclsyntax.ParenthesesExpr)
		if !ok {
			return x
		}
		x = p.Expression
	}
}
