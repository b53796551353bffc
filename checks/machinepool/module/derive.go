package module

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// Derive returns a scope in which the given inputs have other values. The new scope holds only those
// inputs, and has s as its base. Whatever does not depend on them is taken from the base and its cache.
// With a new var.size, for example:
//
//	max  = var.size * 2         is evaluated again
//	name = "${var.team}-pool"   is taken from the base
func (s *Scope) Derive(inputs map[string]cty.Value) *Scope {
	out := NewScope(s.Module, inputs)
	out.base = s
	return out
}

// dependsOnChangedInputs reports whether a symbol such as local.x depends on an input that was passed
// to Derive.
func (s *Scope) dependsOnChangedInputs(root, attribute string) bool {
	dependencies := s.Module.inputDependencies(symbol{root, attribute})
	for changedInput := range s.inputs {
		if dependencies[changedInput] {
			return true
		}
	}
	return false
}

// canUseBaseValue reports whether s is derived and x has the same value as in its base.
func (s *Scope) canUseBaseValue(x hclsyntax.Expression) bool {
	return s.base != nil && !slices.ContainsFunc(s.Module.dependenciesOf(x).references, func(t hcl.Traversal) bool {
		referenced := symbolOf(t)
		return s.dependsOnChangedInputs(referenced.root, referenced.name)
	})
}

// Decides reports whether x depends on the inputs that were passed to Derive. It is false in a scope
// that is not derived.
func (s *Scope) Decides(x hclsyntax.Expression) bool { return s.base != nil && !s.canUseBaseValue(x) }

// deriveChild returns the scope of a module that the derived scope s calls. Only the arguments that
// depend on changed inputs are evaluated again.
func (s *Scope) deriveChild(c *Call) *Scope {
	changed := map[string]cty.Value{}
	for name, a := range c.Arguments {
		if !s.canUseBaseValue(a.Expr) {
			changed[name] = s.callArgument(a.Expr)
		}
	}
	if len(changed) == 0 {
		return s.base.Child(c)
	}
	return s.base.Child(c).Derive(changed)
}

// symbol is the first two steps of a reference, such as var.x, local.x or module.x.
type symbol struct{ root, name string }

func symbolOf(reference hcl.Traversal) symbol {
	return symbol{root: reference.RootName(), name: StepName(reference, 1)}
}

// inputDependencies returns the input variables on which a symbol depends, directly or indirectly.
func (m *Module) inputDependencies(start symbol) map[string]bool {
	if cached, ok := m.dependencyCache.Load(start); ok {
		return cached.(map[string]bool)
	}
	inputs, seen := map[string]bool{}, map[symbol]bool{}
	for pending := []symbol{start}; len(pending) > 0; {
		n := pending[len(pending)-1]
		pending = pending[:len(pending)-1]
		if seen[n] {
			continue
		}
		seen[n] = true
		if n.root == "var" {
			inputs[n.name] = true
		}
		for _, x := range m.definingExprs(n) {
			for _, t := range m.dependenciesOf(x).references {
				pending = append(pending, symbolOf(t))
			}
		}
	}
	m.dependencyCache.Store(start, inputs)
	return inputs
}

func (m *Module) definingExprs(n symbol) []hclsyntax.Expression {
	var out []hclsyntax.Expression
	if l := m.Local(n.name); n.root == "local" && l != nil {
		out = append(out, l.Expr)
	}
	if c := m.Call(n.name); n.root == "module" && c != nil {
		for _, a := range c.Arguments {
			out = append(out, a.Expr)
		}
	}
	return out
}
