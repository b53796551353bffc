package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputRules() []Rule {
	return withPassingExample(minimalModule, []Rule{
		outputRequired(),
		outputHealth(),
		outputReserved(),
		withNoteIfFunctionUnknown(contract.ProviderIDList, outputProviderIDListShape()),
		outputProviderIDOrder(),
		outputProviderIDFormat(),
		withNoteIfFunctionUnknown(contract.Health, outputHealthShape()),
		withNoteIfFunctionUnknown(contract.Health, outputHealthConstant()),
		outputHealthPending(),
		withNoteIfFunctionUnknown(contract.Instances, outputInstancesShape()),
		outputNullLiteral(),
		withNoteIfFunctionUnknown(contract.Replicas, outputReplicasSource()),
	})
}

// withNoteIfFunctionUnknown extends a rule about an output with a not-evaluated note if the output's value
// comes from an unknown function.
func withNoteIfFunctionUnknown(name string, r Rule) Rule {
	check := r.Check
	r.Check = func(in *Input, out *model.Sink) {
		check(in, out)
		value, ok := in.outputExpr(name)
		if !ok {
			return
		}
		for _, alternative := range shape.Alternatives(value) {
			if call, ok := alternative.Expr.(*hclsyntax.FunctionCallExpr); ok && !module.KnownFunction(call.Name) {
				out.Skip(unknownValueNote(flow.Open{Function: call.Name + "()"}))
			}
		}
	}
	return r
}

// outputExpr returns the expression of an output with its module. ok is false if the output is missing,
// has no value, or is always null, which output/null-literal reports.
func (in *Input) outputExpr(name string) (n shape.Node, ok bool) {
	o := in.Module.Output(name)
	if o == nil || o.Value == nil {
		return shape.Node{}, false
	}
	n = shape.Of(shape.Root(in.Module), o.Value.Expr)
	return n, !alwaysNull(n)
}

// alwaysNull reports whether every alternative of a value, such as each branch, is a literal null.
func alwaysNull(n shape.Node) bool {
	alternatives := shape.Alternatives(n)
	return len(alternatives) > 0 && allNull(alternatives)
}

func allNull(alternatives []shape.Alternative) bool {
	return !slices.ContainsFunc(alternatives, func(alternative shape.Alternative) bool {
		v, ok := literalValue(alternative.Expr)
		return !ok || !v.IsNull()
	})
}

// literalValue returns the value of an expression that refers to nothing.
func literalValue(expr hclsyntax.Expression) (v cty.Value, ok bool) {
	if expr == nil {
		return cty.NilVal, false
	}
	v, diags := expr.Value(nil)
	return v, !diags.HasErrors() && v.IsKnown()
}

func isScalarLiteral(expr hclsyntax.Expression) bool {
	v, ok := literalValue(expr)
	if !ok || v.IsNull() {
		return false
	}
	return v.Type().IsPrimitiveType()
}

// outputIfPoolKnown is like outputExpr, but fails with a not-evaluated note if the module has no known
// scaling group or machines.
func (in *Input) outputIfPoolKnown(name string, out *model.Sink) (shape.Node, bool) {
	value, ok := in.outputExpr(name)
	if !ok {
		return value, false
	}
	if len(in.poolResources()) == 0 {
		in.noteMissingPoolResource(out)
		return value, false
	}
	return value, true
}
