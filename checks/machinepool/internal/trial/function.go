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

func (s *scope) function(call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	name := strings.TrimPrefix(call.Name, "core::")
	if name == "try" || name == "can" {
		return s.attempt(name, call, names)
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
		items, known := List(v)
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
	if v, handled := s.ownFunction(name, call, args); handled {
		return v, nil
	}

	for n, v := range args {
		args[n] = shaped(name, n, v)
	}
	return callFunction(name, args, call.Range())
}

// ownFunction covers the calls about which this package knows more than the language's table.
func (s *scope) ownFunction(name string, call *hclsyntax.FunctionCallExpr, args []cty.Value) (v cty.Value, handled bool) {
	if len(args) == 0 {
		return cty.NilVal, false
	}
	if v, handled := s.exportFunction(name, args); handled {
		return v, true
	}

	switch {
	case name == "one" && s.run.evaluator.standIns:
		// Blocks that exclude each other both have a stand-in.
		n, _ := Length(args[0])
		return cty.DynamicVal, n > 1
	case len(args) == 1:
		return s.textFunction(name, args[0])
	case name == "lookup" && hasKey(args[0], anyKey):
		return underAnyKey(args[0])
	case name == "lookup" && !Exact(args[1]).IsKnown():
		return s.anyElement(args[0], call), true
	case name == "coalesce":
		// A text with a gap has its type, and is taken not to be empty.
		text, _ := Text(args[0])
		return args[0], partial(text)
	}
	return cty.NilVal, false
}

// attempt is try or can. An expression that is not certain may still fail, unless it only selects. Exports
// are taken to be what try expects.
func (s *scope) attempt(name string, call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	var last hcl.Diagnostics
	for n, expr := range call.Args {
		outer := s.run.beginReading()
		v, diags := s.evaluate(expr, names)
		read := s.run.endReading(outer)
		if diags.HasErrors() {
			last = diags
			continue
		}
		if call.ExpandFinal {
			return cty.DynamicVal, nil
		}

		_, selects := expr.(*hclsyntax.ScopeTraversalExpr)
		expected := name == "try" && read&s.run.evaluator.bitOf(contract.ClusterOutputs) != 0
		succeeds := Certain(v) || v.IsKnown() && (selects || expected)
		if name == "can" {
			if succeeds {
				return cty.True, nil
			}
			return cty.DynamicVal, nil
		}
		if succeeds {
			return v, nil
		}

		s.run.current.reads |= openCondition
		if s.run.assumed == nil {
			return cty.DynamicVal, nil
		}
		isLast := n == len(call.Args)-1
		if isLast || v.IsKnown() || s.run.assumed.choose(s.path+spell(expr), 2, 0) == 0 {
			return v, nil
		}
	}

	if name == "can" {
		return cty.False, nil
	}
	return cty.DynamicVal, last
}

func callFunction(name string, args []cty.Value, at hcl.Range) (cty.Value, hcl.Diagnostics) {
	call := &hclsyntax.FunctionCallExpr{Name: name, NameRange: at, OpenParenRange: at, CloseParenRange: at}
	for n := range args {
		call.Args = append(call.Args, constant(argumentFor(name, args, n), at))
	}

	v, diags := call.Value(functions)
	if !diags.HasErrors() {
		return keepingMark(v, name, args), nil
	}
	reason := whyFailed(name, args)
	if reason == "" {
		return cty.DynamicVal, nil
	}
	return cty.DynamicVal, hcl.Diagnostics{{Severity: hcl.DiagError, Summary: name + "() " + reason, Subject: &at}}
}

// editsUserData reports a text of several lines. An edit of it that misses a gap still says much about the rest.
func editsUserData(subject cty.Value) bool {
	text, _ := Text(subject)
	return strings.Contains(text, "\n")
}

// keepingMark keeps a text from becoming certain because an edit removed its gaps.
func keepingMark(v cty.Value, function string, args []cty.Value) cty.Value {
	if function != "replace" && !strings.HasPrefix(function, "trim") {
		return v
	}
	if text, isText := Text(Exact(v)); isText && !Certain(cty.TupleVal(args)) {
		return cty.StringVal(text + inexact)
	}
	return v
}

// whyFailed is empty if the error may be due to what is not known.
func whyFailed(name string, args []cty.Value) string {
	if !Certain(cty.TupleVal(args)) {
		_, lengthKnown := List(args[0])
		byLength := lengthKnown && slices.Contains([]string{"slice", "element", "one"}, name)
		if !byLength {
			return ""
		}
	}
	if slices.ContainsFunc(args, cty.Value.IsNull) {
		return "gets null"
	}
	return "rejects its arguments"
}

// argumentFor leaves the gaps in the nth argument if the function only moves or joins its texts.
func argumentFor(name string, args []cty.Value, n int) cty.Value {
	v := knownKeys(args[n])
	switch name {
	case "concat", "flatten", "merge", "keys", "values", "reverse", "one", "tolist", "tomap", "tostring", "coalescelist",
		"sensitive", "nonsensitive", "chomp", "trimspace", "lower", "upper":
		return v
	case "slice", "element", "chunklist", "lookup":
		if n == 0 {
			return v
		}
	case "replace", "trim", "trimprefix", "trimsuffix":
		if n != 1 && editsUserData(args[0]) {
			return gapIfUnknown(v)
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
		if items, known := List(v); known {
			return cty.TupleVal(lists.Map(items, gapIfUnknown))
		}
	case "format", "formatlist":
		pattern, known := Text(args[0])
		if !known || strings.Count(pattern, "%") != strings.Count(pattern, "%s") {
			break
		}
		if name == "format" {
			return gapIfUnknown(v)
		}
		return v
	case "sort", "distinct", "toset", "compact":
		if differAfterGaps(v) {
			return v
		}
	}
	return Exact(v)
}

// differAfterGaps reports texts that all have gaps, and still differ whatever fills them, as
// provider IDs do. Their order may be another, which shows in no certain value.
func differAfterGaps(list cty.Value) bool {
	items, known := List(list)
	var endings []string
	for _, item := range items {
		text, _ := Text(item)
		last := strings.LastIndex(text, Gap)
		if last < 0 || strings.HasSuffix(text, Gap) {
			return false
		}
		endings = append(endings, text[last:])
		if len(text[last:]) != len(endings[0]) {
			return false
		}
	}
	return known && len(lists.Set(endings)) == len(items)
}
