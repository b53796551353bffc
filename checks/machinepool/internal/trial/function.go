package trial

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/language"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var functions = &hcl.EvalContext{Functions: language.Functions}

// evalCall evaluates a function call. Its arguments may be partly known strings, in which UnknownMark
// stands for the rest, or exports (the simulated captf_cluster_outputs).
func (s *scope) evalCall(call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	name := strings.TrimPrefix(call.Name, "core::")
	if name == "try" || name == "can" {
		return s.evalTryOrCan(name, call, names)
	}

	var args []cty.Value
	for n, expr := range call.Args {
		v, diags := s.evaluate(expr, names)
		if diags.HasErrors() {
			return v, diags
		}
		if !call.ExpandFinal || n < len(call.Args)-1 {
			args = append(args, v)
			continue
		}
		items, known := AsList(v)
		if !known {
			return cty.DynamicVal, nil
		}
		args = append(args, items...)
	}
	if len(call.Args) == 0 || !module.KnownFunction(name) {
		return cty.DynamicVal, nil
	}

	if len(args) == 2 && (name == "templatefile" || name == "templatestring") {
		return s.templateCall(name, call, args, names)
	}
	if v, handled := s.specialFunction(name, call, args); handled {
		return v, nil
	}

	for n, v := range args {
		args[n] = exportsAsArgument(name, n, v)
	}
	return callFunction(name, args, call.Range())
}

// specialFunction handles the calls for which this package has a better result than package language.
func (s *scope) specialFunction(name string, call *hclsyntax.FunctionCallExpr, args []cty.Value) (v cty.Value, handled bool) {
	if len(args) == 0 {
		return cty.NilVal, false
	}
	if v, handled := s.exportFunction(name, args); handled {
		return v, true
	}

	switch {
	// Some runs assume that a block with an unknown count exists. Mutually exclusive blocks may then
	// both exist, so several elements are not an error.
	case name == "one" && s.run.evaluator.assumeUnknownBlocksExist:
		n, _ := ListLength(args[0])
		return cty.DynamicVal, n > 1
	case len(args) == 1:
		return s.textFunction(name, args[0])
	case name == "lookup" && hasKey(args[0], wildcardKey): // The element under that key matches any lookup.
		return wildcardElement(args[0])
	case name == "lookup" && !PartialToUnknown(args[1]).IsKnown():
		return s.assumedElement(args[0], call), true
	case name == "coalesce":
		// A partly known string is assumed not to be empty.
		text, _ := AsString(args[0])
		return args[0], isPartlyKnown(text)
	}
	return cty.NilVal, false
}

// evalTryOrCan evaluates try or can. An argument that is not fully known might still fail, which makes
// the result unknown. Exceptions are a plain reference, and a use of the cluster's exports in try.
func (s *scope) evalTryOrCan(name string, call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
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

		_, isReference := expr.(*hclsyntax.ScopeTraversalExpr)
		triesExports := name == "try" && read.has(s.run.evaluator.inputBit(contract.ClusterOutputs))
		succeeds := FullyKnown(v) || v.IsKnown() && (isReference || triesExports)
		if name == "can" {
			if succeeds {
				return cty.True, nil
			}
			return cty.DynamicVal, nil
		}
		if succeeds {
			return v, nil
		}

		// The argument may still fail. Only a run that explores both outcomes can go on.
		s.run.recordDependency(readsOpenCondition)
		if !s.run.exploresBranches() {
			return cty.DynamicVal, nil
		}
		const succeedsByDefault = true
		isLast := n == len(call.Args)-1
		if isLast || v.IsKnown() || s.run.assumedOutcomes.chooseBool(s.instancePath+expressionKey(expr), succeedsByDefault) {
			return v, nil
		}
	}

	if name == "can" {
		return cty.False, nil
	}
	return cty.DynamicVal, lastError
}

func callFunction(name string, args []cty.Value, at hcl.Range) (cty.Value, hcl.Diagnostics) {
	call := &hclsyntax.FunctionCallExpr{Name: name, NameRange: at, OpenParenRange: at, CloseParenRange: at}
	for n := range args {
		call.Args = append(call.Args, constant(argumentFor(name, args, n), at))
	}

	v, diags := call.Value(functions)
	if !diags.HasErrors() {
		return markInexactIfEdited(v, name, args), nil
	}
	reason := whyFailed(name, args)
	if reason == "" {
		return cty.DynamicVal, nil
	}
	return cty.DynamicVal, hcl.Diagnostics{{Severity: hcl.DiagError, Summary: name + "() " + reason, Subject: &at}}
}

// isMultiline recognizes user data, whose edited text is useful even if the edit may have missed an
// unknown part.
func isMultiline(subject cty.Value) bool {
	text, _ := AsString(subject)
	return strings.Contains(text, "\n")
}

// markInexactIfEdited appends inexactMark, which keeps a text from counting as fully known, to the
// result of replace or trim if the call removed the marks of unknown parts.
func markInexactIfEdited(v cty.Value, function string, args []cty.Value) cty.Value {
	if function != "replace" && !strings.HasPrefix(function, "trim") {
		return v
	}
	if text, isText := AsString(PartialToUnknown(v)); isText && !FullyKnown(cty.TupleVal(args)) {
		return cty.StringVal(text + inexactMark)
	}
	return v
}

// whyFailed explains a failed call. It returns "" if unknown values may be the cause.
func whyFailed(name string, args []cty.Value) string {
	if !FullyKnown(cty.TupleVal(args)) {
		_, lengthKnown := AsList(args[0])
		byLength := lengthKnown && slices.Contains([]string{"slice", "element", "one"}, name)
		if !byLength {
			return ""
		}
	}
	if slices.ContainsFunc(args, cty.Value.IsNull) {
		return "is called with null"
	}
	return "is called with invalid arguments"
}

// argumentFor returns the nth argument of a call. Partly known strings stay if the function only moves
// or joins them, and otherwise become unknown.
func argumentFor(name string, args []cty.Value, n int) cty.Value {
	v := unknownUnlessKeysKnown(args[n])
	switch name {
	case "concat", "flatten", "merge", "keys", "values", "reverse", "one", "tolist", "tomap", "tostring", "coalescelist",
		"sensitive", "nonsensitive", "chomp", "trimspace", "lower", "upper":
		return v
	case "slice", "element", "chunklist", "lookup":
		if n == 0 {
			return v
		}
	case "replace", "trim", "trimprefix", "trimsuffix":
		if n != 1 && isMultiline(args[0]) {
			return markIfUnknown(v)
		}
	case "indent":
		if n == 1 {
			return v
		}
	case "length":
		if v.Type() != cty.String {
			return v
		}
	case "join":
		if items, known := AsList(v); known {
			return cty.TupleVal(lists.Map(items, markIfUnknown))
		}
	case "format", "formatlist":
		pattern, known := AsString(args[0])
		if !known || strings.Count(pattern, "%") != strings.Count(pattern, "%s") {
			break
		}
		if name == "format" {
			return markIfUnknown(v)
		}
		return v
	case "sort", "distinct", "toset", "compact":
		if haveDistinctKnownEndings(v) {
			return v
		}
	}
	return PartialToUnknown(v)
}

// haveDistinctKnownEndings reports whether all strings in a list differ after their last unknown part,
// as provider IDs do. They may then sort differently than in Terraform, but no fully known value shows
// that.
func haveDistinctKnownEndings(list cty.Value) bool {
	items, known := AsList(list)
	var endings []string
	for _, item := range items {
		text, _ := AsString(item)
		last := strings.LastIndex(text, UnknownMark)
		if last < 0 || strings.HasSuffix(text, UnknownMark) {
			return false
		}
		endings = append(endings, text[last:])
		if len(text[last:]) != len(endings[0]) {
			return false
		}
	}
	return known && len(lists.SortedUnique(endings)) == len(items)
}
