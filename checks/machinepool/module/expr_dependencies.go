package module

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/language"
)

// exprDependencies holds the references and unknown functions that an expression uses.
type exprDependencies struct {
	references       []hcl.Traversal
	unknownFunctions map[string]function.Function
}

func (u exprDependencies) refersToAny(names map[string]cty.Value) bool {
	return len(names) > 0 && slices.ContainsFunc(u.references, func(t hcl.Traversal) bool {
		_, ok := names[t.RootName()]
		return ok
	})
}

func (m *Module) dependenciesOf(expr hclsyntax.Expression) exprDependencies {
	if known, ok := m.dependencyCache.Load(expr); ok {
		return known.(exprDependencies)
	}
	u := exprDependencies{expr.Variables(), unknownFunctions(expr)}
	m.dependencyCache.Store(expr, u)
	return u
}

// Forget clears the evaluation caches of the module and of the modules that it calls.
func (m *Module) Forget() {
	m.Walk(func(m *Module) { m.dependencyCache.Clear() })
}

// unknownFunctions returns a stub for each function in expr that is not implemented here, such as a
// provider's. The stub returns an unknown value instead of failing.
func unknownFunctions(expr hclsyntax.Expression) map[string]function.Function {
	w := &functionWalker{}
	_ = hclsyntax.Walk(expr, w)
	return w.unknown
}

type functionWalker struct{ unknown map[string]function.Function }

// Enter adds a stub if n calls an unknown function.
func (w *functionWalker) Enter(n hclsyntax.Node) hcl.Diagnostics {
	call, ok := n.(*hclsyntax.FunctionCallExpr)
	if !ok {
		return nil
	}
	if _, known := language.Functions[call.Name]; !known {
		if w.unknown == nil {
			w.unknown = map[string]function.Function{}
		}
		w.unknown[call.Name] = language.UnknownFunc(cty.DynamicPseudoType)
	}
	return nil
}

// Exit implements hclsyntax.Walker.
func (w *functionWalker) Exit(hclsyntax.Node) hcl.Diagnostics { return nil }

// KnownFunction reports whether the language has a function of this name;
// functions of providers are never known.
func KnownFunction(name string) bool {
	_, ok := language.Functions[strings.TrimPrefix(name, "core::")]
	return ok
}
