// Package shape determines which forms the value of an expression may have,
// without evaluating it. It follows locals, conditionals, iterators and calls of
// local modules to the constructors, literals and references behind them.
//
// Each possible form is an Alternative. What cannot be followed is an alternative
// with a nil Expr, so that a rule never mistakes missing knowledge for proof.
package shape

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Frame is the context of an expression: its module, the call that leads to that module, and the
// iterators of the enclosing for expressions.
type Frame struct {
	Module *module.Module
	// call leads into Module from caller; both are nil at the root.
	call   *module.Call
	caller *Frame
	iter   *iterator
}

// iterator is a variable of a for expression, or the anonymous item of a splat.
type iterator struct {
	name       string
	splatItem  *hclsyntax.AnonSymbolExpr
	collection Node
	isKey      bool
	// isFiltered is true if a condition of the for expression may skip elements.
	isFiltered bool
	outer      *iterator
}

// Root returns the frame of a root module.
func Root(m *module.Module) *Frame { return &Frame{Module: m} }

// Node is an expression with its frame. Expr is nil if the value is unknown.
type Node struct {
	Frame *Frame
	Expr  hclsyntax.Expression
}

// Of returns the node of an expression in a frame.
func Of(f *Frame, expr hclsyntax.Expression) Node { return Node{Frame: f, Expr: expr} }

// Alternative is one form that a value may have.
type Alternative struct {
	Node
	// Followed is true if the expression was reached through a local value, an output or an argument of
	// a module call.
	Followed bool
	// types are those of the called modules' variables through which the value passes.
	types []hclsyntax.Expression
}

// At returns a copy of a with another expression in the same frame.
func (a Alternative) At(expr hclsyntax.Expression) Alternative {
	a.Expr = expr
	return a
}

func (a Alternative) inFrame(f *Frame, expr hclsyntax.Expression) Alternative {
	a.Frame, a.Expr = f, expr
	return a
}

func (a Alternative) asUnknown() []Alternative { return []Alternative{a.At(nil)} }

// withoutIterators returns the frame in which the module's locals are evaluated.
func (f *Frame) withoutIterators() *Frame {
	if f.iter == nil {
		return f
	}
	return &Frame{Module: f.Module, call: f.call, caller: f.caller}
}

func (f *Frame) withIterator(it *iterator) *Frame {
	it.outer = f.iter
	return &Frame{Module: f.Module, call: f.call, caller: f.caller, iter: it}
}

func (f *Frame) calledFrame(c *module.Call) *Frame {
	return &Frame{Module: c.Module, call: c, caller: f.withoutIterators()}
}

func (f *Frame) findIterator(match func(*iterator) bool) *iterator {
	for it := f.iter; it != nil; it = it.outer {
		if match(it) {
			return it
		}
	}
	return nil
}
