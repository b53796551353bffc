package trial

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
)

// evalTry returns the first argument of try that does not fail. One that is not fully known here may
// still fail in a real apply, which makes the result unknown.
func (s *scope) evalTry(call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	var lastError hcl.Diagnostics
	for n, expr := range call.Args {
		v, read, diags := s.evaluateTracked(expr, names)
		if diags.HasErrors() {
			lastError = diags
			continue
		}
		if call.ExpandFinal {
			return cty.DynamicVal, nil
		}

		// The cluster is assumed to have every output that the module tries to read.
		foundClusterOutput := v.IsKnown() && read.has(s.run.evaluator.inputBit(contract.ClusterOutputs))
		if cannotFail(expr, v) || foundClusterOutput {
			return v, nil
		}

		// Success is like an unknown condition: later runs assume each outcome in turn.
		s.run.recordDependency(readsUndecidedCondition)
		if !s.run.exploresBranches() {
			return cty.DynamicVal, nil
		}
		isLast := n == len(call.Args)-1
		if isLast || v.IsKnown() || s.isAssumedToSucceed(expr) {
			return v, nil
		}
	}
	return cty.DynamicVal, lastError
}

func (s *scope) isAssumedToSucceed(expr hclsyntax.Expression) bool {
	const byDefault = true
	return s.run.assumedOutcomes.chooseBool(s.instancePath+expressionKey(expr), byDefault)
}

// evalCan evaluates can. The result is unknown if the argument may still fail in a real apply.
func (s *scope) evalCan(call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) cty.Value {
	for _, expr := range call.Args {
		v, _, diags := s.evaluateTracked(expr, names)
		if diags.HasErrors() {
			continue
		}
		if !call.ExpandFinal && cannotFail(expr, v) {
			return cty.True
		}
		return cty.DynamicVal
	}
	return cty.False
}

// cannotFail reports whether expr, which evaluated to v, succeeds whatever the unknown values are. A
// plain reference only needs to exist, so its value may have unknown parts.
func cannotFail(expr hclsyntax.Expression, v cty.Value) bool {
	if _, isReference := expr.(*hclsyntax.ScopeTraversalExpr); isReference {
		return v.IsKnown()
	}
	return FullyKnown(v)
}
