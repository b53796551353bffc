package trial

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
)

// evalTry evaluates Terraform's try, which returns its first argument that does not fail.
//
// An argument with unknown parts, as in try(data.x.y.ids[0], ""), succeeds here but may fail in a real
// apply. An ordinary run then gives an unknown result. Runs that explore branches assume each outcome in turn.
func (s *scope) evalTry(call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	var lastError hcl.Diagnostics
	for n, expr := range call.Args {
		v, dependencies, diags := s.evaluateTracked(expr, names)
		if diags.HasErrors() {
			lastError = diags
			continue
		}
		if call.ExpandFinal { // try(list...) is not modeled
			return cty.DynamicVal, nil
		}

		// The cluster is assumed to have every output that the module tries to read.
		readsClusterOutputs := dependencies.has(s.run.evaluator.inputBit(contract.ClusterOutputs))
		foundClusterOutput := readsClusterOutputs && v.IsKnown()
		if cannotFail(expr, v) || foundClusterOutput {
			return v, nil
		}

		s.run.recordDependency(readsUndecidedCondition) // tells the caller that there are branches to explore
		if !s.run.exploresBranches() {
			return cty.DynamicVal, nil
		}
		hasFallback := n < len(call.Args)-1
		isWhollyUnknown := !v.IsKnown()
		if hasFallback && isWhollyUnknown && !s.isAssumedToSucceed(expr) {
			continue
		}
		return v, nil
	}
	return cty.DynamicVal, lastError
}

func (s *scope) isAssumedToSucceed(expr hclsyntax.Expression) bool {
	const byDefault = true
	return s.run.assumedOutcomes.chooseBool(s.instancePath+expressionKey(expr), byDefault)
}

// evalCan evaluates can. The result is unknown if the argument may still fail in a real apply.
func (s *scope) evalCan(call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) cty.Value {
	for _, expr := range call.Args { // a valid call has exactly one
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
