package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// env is a linked list of the names that are bound inside an expression, innermost first: the variables
// of a for expression or dynamic block, each and count. A nil env binds none.
type env struct {
	name string
	// value says which of the module's inputs the name depends on.
	value *Value
	// splatItem is set instead of name for the current element of list[*].
	splatItem *hclsyntax.AnonSymbolExpr
	// concreteValue evaluates the name in a scope. It is nil if the value is unknown.
	concreteValue func(*module.Scope) cty.Value
	// forEach is the collection of the dynamic block that binds the name.
	forEach hclsyntax.Expression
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

// evaluate returns the actual value of x for the input values of a scope. It may be unknown.
func (e *env) evaluate(s *module.Scope, x hclsyntax.Expression) cty.Value {
	return s.Value(x, e.concreteValues(s))
}

func cachePerScope[T any](evaluate func(*module.Scope) T) func(*module.Scope) T {
	values := map[*module.Scope]T{}
	return func(s *module.Scope) T {
		if _, ok := values[s]; !ok {
			values[s] = evaluate(s)
		}
		return values[s]
	}
}

// nestedIterations returns how often the enclosing unrolled loops evaluate an expression.
func (e *env) nestedIterations() int {
	total := 1
	for ; e != nil; e = e.outer {
		total *= max(e.iterations, 1)
	}
	return total
}
