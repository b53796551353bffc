package trial

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/language"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// callFunction calls the ordinary implementation of a Terraform function. An argument may be a partly
// known string, in which the character UnknownMark stands for the unknown parts. The function would take
// that for real text. This is harmless in join or concat, but gives a wrong result in sha256 or split, so
// argumentFor decides what each function may see.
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

var functions = &hcl.EvalContext{Functions: language.Functions}

// argumentFor returns the nth argument of a call, in one of three forms:
//
//   - As it is, if the function only moves its strings around.
//   - With UnknownMark in place of a wholly unknown value (markIfUnknown), if the function builds a text.
//     The result of join then still shows the items that are known.
//   - Otherwise with its partly known strings made wholly unknown (PartialToUnknown), which is always safe.
func argumentFor(name string, args []cty.Value, n int) cty.Value {
	v := unknownUnlessKeysKnown(args[n])
	switch name {
	case "concat", "flatten", "merge", "keys", "values", "reverse", "one", "tolist", "tomap", "tostring", "coalescelist",
		"sensitive", "nonsensitive", "chomp", "trimspace", "lower", "upper":
		return v
	case "slice", "element", "chunklist", "lookup":
		if n == 0 { // This is the collection.
			return v
		}
	case "replace", "trim", "trimprefix", "trimsuffix":
		if n != 1 && isMultiline(args[0]) { // Argument 1 is the text to search for.
			return markIfUnknown(v)
		}
	case "indent":
		if n == 1 { // This is the text.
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
		if !hasOnlyStringVerbs(args[0]) {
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

// hasOnlyStringVerbs reports whether a format uses only %s, which copies its argument unchanged.
func hasOnlyStringVerbs(format cty.Value) bool {
	pattern, known := AsString(format)
	return known && strings.Count(pattern, "%") == strings.Count(pattern, "%s")
}

// isMultiline recognizes user data. replace and trim cannot see into its unknown parts, so their result
// may be inexact. That is still more useful to the rules than wholly unknown user data.
func isMultiline(subject cty.Value) bool {
	text, _ := AsString(subject)
	return strings.Contains(text, "\n")
}

// haveDistinctKnownEndings reports whether the strings of a list differ whatever their unknown parts
// are, because they have different known endings of equal length. That holds for provider IDs with an
// unknown zone, so distinct and toset keep them all. Their order may differ from Terraform's, but no fully
// known value shows that.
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

// markInexactIfEdited keeps the result of replace or trim from counting as fully known if an argument
// was not. An unknown replacement, for example, leaves no UnknownMark if the search text is not found.
func markInexactIfEdited(v cty.Value, function string, args []cty.Value) cty.Value {
	if function != "replace" && !strings.HasPrefix(function, "trim") {
		return v
	}
	if text, looksFullyKnown := AsString(PartialToUnknown(v)); looksFullyKnown && !FullyKnown(cty.TupleVal(args)) {
		return cty.StringVal(text + inexactMark)
	}
	return v
}

// whyFailed explains a failed call. It returns "" if unknown values may be the cause.
func whyFailed(name string, args []cty.Value) string {
	if !FullyKnown(cty.TupleVal(args)) {
		_, lengthKnown := AsList(args[0])
		failsByLengthAlone := lengthKnown && slices.Contains([]string{"slice", "element", "one"}, name)
		if !failsByLengthAlone {
			return ""
		}
	}
	if slices.ContainsFunc(args, cty.Value.IsNull) {
		return "is called with null"
	}
	return "is called with invalid arguments"
}
