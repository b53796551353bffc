package trial

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// evalConditional evaluates `condition ? a : b`. An ordinary run does so as Terraform does. A run that
// explores branches assumes an outcome for a condition that is unknown or that users can change.
func (s *scope) evalConditional(x *hclsyntax.ConditionalExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	if s.run.exploresBranches() {
		return s.evalAssumedBranch(x, names)
	}

	condition, diags := s.evalCondition(x, names)
	if diags.HasErrors() || !condition.IsKnown() {
		return cty.DynamicVal, diags
	}

	taken, other := x.TrueResult, x.FalseResult
	if condition.False() {
		taken, other = other, taken
	}
	v, diags := s.evaluate(taken, names)
	if !v.IsWhollyKnown() {
		return v, diags
	}

	// Terraform also evaluates the other branch, for the type of the result: `true ? 1 : "a"` is "1".
	if s.run.recordsLiterals {
		return v, diags // This run traces texts back to their source, and must not find them in the other branch.
	}
	if v.Type() == cty.String {
		return v, nil // The other branch cannot change this type.
	}

	unused, _ := s.evaluate(other, names)
	unused = exportsToUnknown(unused) // The simulated parts of var.captf_cluster_outputs have no real type.
	return unifyWithOtherBranch(x, v, unused), nil
}

// evalCondition lets HCL evaluate `condition ? true : false`, for its usual conversions and errors. It
// records whether the condition is undecided, so that later runs try both branches.
func (s *scope) evalCondition(x *hclsyntax.ConditionalExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	choice := *x
	choice.Condition = s.operand(x.Condition, PartialToUnknown) // HCL calls back into s for it.
	choice.TrueResult = constant(cty.True, x.SrcRange)
	choice.FalseResult = constant(cty.False, x.SrcRange)

	// A condition is undecided if it is unknown, or if it read a variable whose default users can override.
	outer := s.run.beginTrackingDependencies()
	condition, diags := choice.Value(names)
	read := s.run.endTrackingDependencies(outer)
	if read.has(readsUserVariables) || !condition.IsKnown() {
		s.run.recordDependency(readsUndecidedCondition)
	}
	return condition, diags
}

// unifyWithOtherBranch converts the result of a conditional to a type that fits its unused branch too,
// as Terraform does. A conflict is not an error, as the types of a provider's attributes are only guessed.
func unifyWithOtherBranch(x *hclsyntax.ConditionalExpr, taken, unused cty.Value) cty.Value {
	if taken.Type().Equals(unused.Type()) || !unused.IsWhollyKnown() {
		return taken
	}
	choice := *x
	choice.Condition = constant(cty.True, x.SrcRange)
	choice.TrueResult = constant(taken, x.SrcRange)
	choice.FalseResult = constant(unused, x.SrcRange)
	if unified, conflict := choice.Value(nil); !conflict.HasErrors() {
		return unified
	}
	return taken
}
