package shape

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// These constants limit the work for one query. Real modules stay far below them. Beyond them, the
// result is unknown.
const (
	stepLimit  = 20_000
	depthLimit = 200
)

// Alternatives returns the expressions that n may evaluate to, after following references to locals and
// modules. With states = { up = "running", down = "stopped" }:
//
//	local.states[var.word]                  "running" or "stopped"
//	lookup(local.states, "up", "unknown")   "running" or "unknown"
//	module.remote.x                         one unknown alternative, if that module is remote
func Alternatives(n Node) []Alternative {
	w := &walker{stepsLeft: stepLimit}
	return w.expand(Alternative{Node: n})
}

// Elements returns the alternatives for the elements of a list, set or map. The result is empty for a
// collection that is known to be empty.
func Elements(n Node) []Alternative {
	w := &walker{stepsLeft: stepLimit}
	return w.elements(Alternative{Node: n})
}

// Attribute returns the alternatives for an attribute of an object. An object that is known to lack it
// contributes nothing.
func Attribute(n Node, name string) []Alternative {
	w := &walker{stepsLeft: stepLimit}
	return w.applyStepToAll(w.expand(Alternative{Node: n}), hcl.TraverseAttr{Name: name})
}

type walker struct{ stepsLeft, depth int }

// enter reports whether the limits allow another step. If so, the caller must call leave.
func (w *walker) enter() bool {
	if w.stepsLeft <= 0 || w.depth >= depthLimit {
		return false
	}
	w.stepsLeft--
	w.depth++
	return true
}

func (w *walker) leave() { w.depth-- }

// expand resolves a's expression to its alternatives. a.At(x) is a with the expression x, and a nil
// Expr is unknown. a.Frame holds the module and the iterators in scope.
func (w *walker) expand(a Alternative) []Alternative {
	if a.Expr == nil || !w.enter() {
		return a.asUnknown()
	}
	defer w.leave()
	switch e := a.Expr.(type) {
	case *hclsyntax.ParenthesesExpr:
		return w.expand(a.At(e.Expression))
	case *hclsyntax.TemplateWrapExpr:
		return w.expand(a.At(e.Wrapped))
	case *hclsyntax.ConditionalExpr:
		return append(w.expand(a.At(e.TrueResult)), w.expand(a.At(e.FalseResult))...)
	case *hclsyntax.FunctionCallExpr:
		return w.expandCall(a, e)
	case *hclsyntax.ScopeTraversalExpr:
		return w.expandReference(a, e.Traversal)
	case *hclsyntax.RelativeTraversalExpr:
		return w.applyTraversal(w.expand(a.At(e.Source)), e.Traversal)
	case *hclsyntax.IndexExpr:
		return w.expandIndex(a, e)
	case *hclsyntax.AnonSymbolExpr:
		it := a.Frame.findIterator(func(it *iterator) bool { return it.splatItem == e })
		if it == nil {
			return a.asUnknown()
		}
		return w.expandIterator(a, it)
	}
	return []Alternative{a}
}

// expandCall looks through functions that return one of their arguments or its elements.
func (w *walker) expandCall(a Alternative, e *hclsyntax.FunctionCallExpr) []Alternative {
	if e.ExpandFinal || len(e.Args) == 0 {
		return []Alternative{a}
	}
	switch e.Name {
	case "sensitive", "nonsensitive", "ephemeralasnull", "tolist", "toset", "tomap", "tostring", "tonumber", "tobool":
		return w.expand(a.At(e.Args[0]))
	case "try", "coalesce", "coalescelist":
		return w.expandAll(a, e.Args)
	case "one", "element":
		return w.selectedElements(a.At(e.Args[0]))
	case "lookup":
		return w.expandLookup(a, e)
	}
	return []Alternative{a}
}

func (w *walker) expandLookup(a Alternative, e *hclsyntax.FunctionCallExpr) []Alternative {
	var out []Alternative
	if key := literalKey(e.Args[min(1, len(e.Args)-1)]); key != "" {
		out = w.applyStepToAll(w.expand(a.At(e.Args[0])), hcl.TraverseAttr{Name: key})
	} else {
		out = w.selectedElements(a.At(e.Args[0]))
	}
	if len(e.Args) > 2 {
		out = append(out, w.expand(a.At(e.Args[2]))...)
	}
	return out
}

func (w *walker) expandIndex(a Alternative, e *hclsyntax.IndexExpr) []Alternative {
	if v, diags := e.Key.Value(nil); !diags.HasErrors() && v.IsKnown() && !v.IsNull() {
		return w.applyStepToAll(w.expand(a.At(e.Collection)), hcl.TraverseIndex{Key: v})
	}
	return w.selectedElements(a.At(e.Collection))
}

// expandReference follows local.x, var.x of a called module, module.x.y and iterators.
func (w *walker) expandReference(a Alternative, t hcl.Traversal) []Alternative {
	root := t.RootName()
	if it := a.Frame.findIterator(func(it *iterator) bool { return it.name == root && it.splatItem == nil }); it != nil {
		return w.applyTraversal(w.expandIterator(a, it), t[1:])
	}
	name := module.StepName(t, 1)
	if name == "" {
		return []Alternative{a}
	}
	switch root {
	case "local":
		l := a.Frame.Module.Local(name)
		if l == nil {
			return a.asUnknown()
		}
		a.Followed = true
		return w.applyTraversal(w.expand(a.inFrame(a.Frame.withoutIterators(), l.Expr)), t[2:])
	case "var":
		return w.expandVariable(a, name, t)
	case "module":
		return w.expandModuleOutput(a, name, t)
	}
	return []Alternative{a}
}

// expandVariable follows an input of a called module to the argument of the call, or to its default.
// Inputs of the root module stay references.
func (w *walker) expandVariable(a Alternative, name string, t hcl.Traversal) []Alternative {
	f := a.Frame
	if f.call == nil {
		return []Alternative{a}
	}
	a.Followed = true
	v := f.Module.Variable(name)
	if v != nil && v.Type != nil {
		a.types = append(slices.Clip(a.types), v.Type.Expr)
	}
	if arg := f.call.Arguments[name]; arg != nil {
		return w.applyTraversal(w.expand(a.inFrame(f.caller, arg.Expr)), t[2:])
	}
	if v != nil && v.Default != nil {
		return w.applyTraversal(w.expand(a.At(v.Default.Expr)), t[2:])
	}
	return a.asUnknown()
}

func (w *walker) expandModuleOutput(a Alternative, name string, t hcl.Traversal) []Alternative {
	c := a.Frame.Module.Call(name)
	if c == nil || c.Module == nil {
		return a.asUnknown()
	}
	rest := t[2:]
	if c.Repeated() {
		if len(rest) == 0 {
			return a.asUnknown()
		}
		rest = rest[1:]
	}
	o := c.Module.Output(module.StepName(rest, 0))
	if o == nil || o.Value == nil {
		return a.asUnknown()
	}
	a.Followed = true
	return w.applyTraversal(w.expand(a.inFrame(a.Frame.calledFrame(c), o.Value.Expr)), rest[1:])
}

func (w *walker) expandIterator(a Alternative, it *iterator) []Alternative {
	collection := a.inFrame(it.collection.Frame, it.collection.Expr)
	switch {
	case it.isKey:
		return w.keys(collection)
	case it.isFiltered:
		return w.selectedElements(collection)
	}
	return w.elements(collection)
}
