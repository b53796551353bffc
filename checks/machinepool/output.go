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
	return passing(skeleton, []Rule{
		outputRequired(),
		outputHealth(),
		outputReserved(),
		aboutOutput(contract.ProviderIDList, outputProviderIDListShape()),
		outputProviderIDOrder(),
		outputProviderIDFormat(),
		aboutOutput(contract.Health, outputHealthShape()),
		aboutOutput(contract.Health, outputHealthConstant()),
		outputHealthPending(),
		aboutOutput(contract.Instances, outputInstancesShape()),
		outputNullLiteral(),
		aboutOutput(contract.Replicas, outputReplicasSource()),
	})
}

// aboutOutput adds to a rule about the value of an output that a function can hide
// its form.
func aboutOutput(name string, r Rule) Rule {
	check := r.Check
	r.Check = func(in *Input, out *model.Sink) {
		check(in, out)
		value, ok := in.output(name)
		if !ok {
			return
		}
		for _, form := range shape.Alternatives(value) {
			if call, ok := form.Expr.(*hclsyntax.FunctionCallExpr); ok && !module.KnownFunction(call.Name) {
				out.Skip(notKnown(flow.Open{Function: call.Name + "()"}))
			}
		}
	}
	return r
}

// output returns the value of a contract output; ok is false when it is not
// declared, has no value, or is null for good, which has a rule of its own.
func (in *Input) output(name string) (n shape.Node, ok bool) {
	o := in.Module.Output(name)
	if o == nil || o.Value == nil {
		return shape.Node{}, false
	}
	n = shape.Of(shape.Root(in.Module), o.Value.Expr)
	return n, !alwaysNull(n)
}

// alwaysNull reports whether every form of a value is a literal null.
func alwaysNull(n shape.Node) bool {
	forms := shape.Alternatives(n)
	return len(forms) > 0 && allNull(forms)
}

func allNull(forms []shape.Alternative) bool {
	return !slices.ContainsFunc(forms, func(form shape.Alternative) bool {
		v, ok := literal(form.Expr)
		return !ok || !v.IsNull()
	})
}

// literal returns the value of an expression that refers to nothing.
func literal(expr hclsyntax.Expression) (v cty.Value, ok bool) {
	if expr == nil {
		return cty.NilVal, false
	}
	v, diags := expr.Value(nil)
	return v, !diags.HasErrors() && v.IsKnown()
}

func isScalarLiteral(expr hclsyntax.Expression) bool {
	v, ok := literal(expr)
	if !ok || v.IsNull() {
		return false
	}
	return v.Type().IsPrimitiveType()
}

// missingOutput tells that a contract output is not declared, at the place
// where the others are.
func missingOutput(in *Input, want contract.Output, format string, args ...any) model.Finding {
	at := in.variablesEnd()
	for _, o := range in.Module.Outputs {
		at = o.Block.DefRange()
	}
	f := found(at, "output."+want.Name, format, args...)
	if want.Skeleton == "" {
		return cure(f, "declare the output", nil)
	}
	text := "output \"" + want.Name + "\" {\n  value = " + in.skeletonValue(want) + "\n}\n"
	return cure(f, "declare the output", fix.Append(in.fileOf(at), text))
}

// skeletonValue is what a missing output can begin with: for the count, the
// desired count of the only group.
func (in *Input) skeletonValue(want contract.Output) string {
	sinks := in.sinks()
	if want.Name != contract.Replicas || len(sinks) != 1 || !isGroup(sinks[0]) {
		return want.Skeleton
	}
	r, size := sinks[0].Resource(), sinks[0].Row().Size
	if size == nil || strings.Contains(size.Argument, ".") || r.Repeated() || in.Module.Resource(r.Type, r.Name) != r {
		return want.Skeleton
	}
	return r.Address() + "." + size.Argument
}

// closest finds the word of a closed list that was probably meant.
func closest(word string, list []string, synonyms map[string]string) string {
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

// atNode makes a finding about an expression; synthetic ones without a place
// point at the output.
func atNode(n shape.Node, fallback hcl.Range, subject, format string, args ...any) model.Finding {
	at := fallback
	if n.Expr != nil && n.Expr.Range().Filename != "" {
		at = n.Expr.Range()
	}
	return found(at, subject, format, args...)
}

// observedOutput returns the value of an output that must look at the pool. It
// tells what is missing when there is no known group to look at.
func (in *Input) observedOutput(name string, out *model.Sink) (shape.Node, bool) {
	value, ok := in.output(name)
	if !ok {
		return value, false
	}
	if len(in.sinks()) == 0 {
		in.skipUnknown(out)
		return value, false
	}
	return value, true
}
