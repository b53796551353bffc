package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// env is a linked list of the names that are bound inside an expression: iterators, each and count.
// value holds a name's taints.
type env struct {
	name      string
	value     *Value
	splatItem *hclsyntax.AnonSymbolExpr
	// concreteValue evaluates the name in a scope. It is nil if the value is unknown.
	concreteValue func(*module.Scope) cty.Value
	// iterations is the length of the unrolled loop that binds the name.
	iterations int
	outer      *env
}

func (e *env) bind(name string, v *Value) *env { return &env{name: name, value: v, outer: e} }

func (e *env) lookup(name string) *Value {
	for ; e != nil; e = e.outer {
		if e.splatItem == nil && e.name == name {
			return e.value
		}
	}
	return nil
}

func (e *env) lookupSplatItem(s *hclsyntax.AnonSymbolExpr) *Value {
	for ; e != nil; e = e.outer {
		if e.splatItem == s {
			return e.value
		}
	}
	return untainted
}

// concreteValues returns the value of each bound name in a scope. A name without one is an unknown
// value, so that it is not mistaken for a resource.
func (e *env) concreteValues(s *module.Scope) map[string]cty.Value {
	if e == nil {
		return nil
	}
	out := map[string]cty.Value{}
	for ; e != nil; e = e.outer {
		if _, shadowed := out[e.name]; e.splatItem != nil || shadowed {
			continue
		}
		out[e.name] = cty.DynamicVal
		if e.concreteValue != nil {
			out[e.name] = e.concreteValue(s)
		}
	}
	return out
}

func (e *env) evaluate(s *module.Scope, x hclsyntax.Expression) cty.Value {
	return s.Value(x, e.concreteValues(s))
}
