package machinepool

import (
	"slices"
	"strings"

	"github.com/agext/levenshtein"
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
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

// missingOutputFinding returns a finding with a fix that declares a contract output next to the others.
func missingOutputFinding(in *Input, want contract.Output, format string, args ...any) model.Finding {
	at := in.lastVariableRange()
	for _, o := range in.Module.Outputs {
		at = o.Block.DefRange()
	}
	f := newFinding(at, "output."+want.Name, format, args...)
	if want.Skeleton == "" {
		return withAdvice(f, "declare the output "+want.Name)
	}
	text := "output \"" + want.Name + "\" {\n  value = " + in.placeholderOutputValue(want) + "\n}\n"
	return withFix(f, "declare the output "+want.Name, fix.Append(in.fileOf(at), text))
}

// placeholderOutputValue returns a first value for a missing output. For replicas, it is the desired count of
// the only scaling group.
func (in *Input) placeholderOutputValue(want contract.Output) string {
	pools := in.poolResources()
	if want.Name != contract.Replicas || len(pools) != 1 || !isScalingGroup(pools[0]) {
		return want.Skeleton
	}
	r, size := pools[0].Resource(), typeFacts(pools[0]).Size
	if size == nil || strings.Contains(size.Argument, ".") || r.Repeated() || in.Module.Resource(r.Type, r.Name) != r {
		return want.Skeleton
	}
	return r.Address() + "." + size.Argument
}

// closestAllowedValue returns the entry of list that was probably meant by word, or "".
func closestAllowedValue(word string, list []string, synonyms map[string]string) string {
	plain := strings.ToLower(strings.TrimSpace(word))
	if meant, ok := synonyms[plain]; ok {
		return meant
	}
	for _, w := range list {
		if strings.EqualFold(w, plain) || levenshtein.Distance(strings.ToLower(w), plain, nil) <= 2 {
			return w
		}
	}
	return ""
}

// newExprFinding returns a finding at an expression, or at fallback if it has no source position.
func newExprFinding(n shape.Node, fallback hcl.Range, subject, format string, args ...any) model.Finding {
	at := fallback
	if n.Expr != nil && n.Expr.Range().Filename != "" {
		at = n.Expr.Range()
	}
	return newFinding(at, subject, format, args...)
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
