package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// evalConditional returns the inputs that `condition ? a : b` depends on (its taints):
//
//   - If the condition is known or assumed, those of the selected branch.
//   - Otherwise those of both branches and of the condition. A branch that is taken only if users override
//     the default of a variable counts as Maybe.
func (i *moduleInstance) evalConditional(e *env, x *hclsyntax.ConditionalExpr) *Value {
	if c, ok := asBool(e.evaluate(i.fixedInputsScope, x.Condition)); ok {
		return i.taintsOf(e, ifElse(c, x.TrueResult, x.FalseResult))
	}
	if c, ok := i.testsForEmptiness(x.Condition); ok {
		// The condition still counts, because a plan does not know the ID of a resource that it replaces.
		return i.taintsOf(e, ifElse(c, x.TrueResult, x.FalseResult)).withTaint(i.taintPassedByConditionOrIndex(i.taintsOf(e, x.Condition).totalTaint()))
	}
	if c, ok := i.assumedOutcome(x.Condition); ok {
		return i.taintsOf(e, ifElse(c, x.TrueResult, x.FalseResult))
	}
	ifTrue, ifFalse := i.taintsOf(e, x.TrueResult), i.taintsOf(e, x.FalseResult)
	if c, ok := asBool(e.evaluate(i.userDefaultsScope, x.Condition)); ok {
		if c {
			ifFalse = ifFalse.atMost(Maybe)
		} else {
			ifTrue = ifTrue.atMost(Maybe)
		}
	}
	out := union(ifTrue, ifFalse)
	if sameConstant(x.TrueResult, x.FalseResult) {
		return out
	}
	return out.withTaint(i.taintPassedByConditionOrIndex(i.taintsOf(e, x.Condition).totalTaint()))
}

func ifElse[T any](c bool, ifTrue, ifFalse T) T {
	if c {
		return ifTrue
	}
	return ifFalse
}

func asBool(v cty.Value) (value, known bool) {
	if !v.IsKnown() || v.IsNull() || v.Type() != cty.Bool {
		return false, false
	}
	return v.True(), true
}

func sameConstant(a, b hclsyntax.Expression) bool {
	x, d1 := a.Value(nil)
	y, d2 := b.Value(nil)
	return !d1.HasErrors() && !d2.HasErrors() && x.RawEquals(y)
}

// asIndirectDependency returns the taint of a value that is decided by the inputs in t, but does not
// contain them. The length of the bootstrap data depends on that data, yet does not carry it to a node.
func asIndirectDependency(t Taint) Taint {
	t.payloadEncodings = 0
	return t
}

// taintPassedByConditionOrIndex returns the taint that a condition or index passes to the value that it
// selects. If the analysis asks whether one substring of an input arrives, such as the key of a label,
// it passes none, as that text must itself reach the value.
func (i *moduleInstance) taintPassedByConditionOrIndex(t Taint) Taint {
	if i.run.tracksSubstring() {
		return Taint{}
	}
	return asIndirectDependency(t)
}

// evalBinary treats logic and arithmetic as changing with their operands, and comparisons as only
// possibly changing.
func (i *moduleInstance) evalBinary(e *env, x *hclsyntax.BinaryOpExpr) *Value {
	t := asIndirectDependency(join(i.taintsOf(e, x.LHS).totalTaint(), i.taintsOf(e, x.RHS).totalTaint()))
	switch x.Op {
	case hclsyntax.OpLogicalAnd, hclsyntax.OpLogicalOr,
		hclsyntax.OpAdd, hclsyntax.OpSubtract, hclsyntax.OpMultiply, hclsyntax.OpDivide, hclsyntax.OpModulo:
		return valueWithTaint(t)
	}
	return valueWithTaint(i.lowerToMaybeUnlessImpure(t))
}

// lowerToMaybeUnlessImpure lowers a taint to Maybe. The taint of impure functions stays, as anything that
// depends on them is unknown in every plan.
func (i *moduleInstance) lowerToMaybeUnlessImpure(t Taint) Taint {
	impure := t.yes & i.run.trackedInputBits[Impure]
	t = t.atMost(Maybe)
	t.yes, t.maybe = impure, t.maybe&^impure
	return t
}
