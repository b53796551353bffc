package trial

import (
	"encoding/base64"
	"path"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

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

	if name == "templatefile" && len(args) == 2 {
		return s.render(args[0], args[1])
	}
	if len(args) == 1 {
		if v, handled := s.textFunction(name, args[0]); handled {
			return v, nil
		}
	}
	return callFunction(name, args, call.Range())
}

// attempt is try or can. An expression that is not certain may still fail, unless it only selects.
func (s *scope) attempt(name string, call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	var last hcl.Diagnostics
	for _, expr := range call.Args {
		v, diags := s.evaluate(expr, names)
		_, selects := expr.(*hclsyntax.ScopeTraversalExpr)
		switch {
		case diags.HasErrors():
			last = diags
		case call.ExpandFinal, !v.IsKnown(), !selects && !Certain(v):
			return cty.DynamicVal, nil
		case name == "can":
			return cty.True, nil
		default:
			return v, nil
		}
	}
	if name == "can" {
		return cty.False, nil
	}
	return cty.DynamicVal, last
}

// textFunction covers what builds user data, where the table's result would be unknown.
func (s *scope) textFunction(name string, arg cty.Value) (v cty.Value, handled bool) {
	switch name {
	case "file":
		if _, content, found := s.file(arg); found {
			return cty.StringVal(string(content)), true
		}
	case "yamlencode", "jsonencode":
		if name == "yamlencode" || !Certain(arg) {
			return cty.StringVal(inexact + Sketch(arg) + "\n"), true
		}
	case "base64gzip", "base64encode":
		text, known := Text(arg)
		if name == "base64gzip" || partial(text) {
			return cty.StringVal(inexact + base64.StdEncoding.EncodeToString([]byte(text))), known
		}
	}
	return cty.NilVal, false
}

func (s *scope) file(name cty.Value) (file string, content []byte, found bool) {
	file, _ = Text(name)
	file = path.Clean(file)
	content, found = s.module.Tree.Files[file]
	return file, content, found
}

func (s *scope) render(name, variables cty.Value) (cty.Value, hcl.Diagnostics) {
	template := s.template(name)
	if template == nil {
		return cty.DynamicVal, nil
	}
	if !iterable(variables) || !hasFields(variables) {
		return cty.DynamicVal, nil
	}
	return s.evaluate(template, &hcl.EvalContext{Variables: variables.AsValueMap()})
}

// template is nil for a file that cannot be read.
func (s *scope) template(name cty.Value) hclsyntax.Expression {
	file, content, found := s.file(name)
	template, parsed := s.run.evaluator.templates[file]
	if parsed || !found {
		return template
	}

	if !module.TooDeep(content) {
		if expr, diags := hclsyntax.ParseTemplate(content, s.module.Tree.DisplayPath(file), hcl.InitialPos); !diags.HasErrors() {
			template = expr
		}
	}
	s.run.evaluator.templates[file] = template
	return template
}

func callFunction(name string, args []cty.Value, at hcl.Range) (cty.Value, hcl.Diagnostics) {
	call := &hclsyntax.FunctionCallExpr{Name: name, NameRange: at, OpenParenRange: at, CloseParenRange: at}
	for n := range args {
		call.Args = append(call.Args, constant(argumentFor(name, args, n), at))
	}

	v, diags := call.Value(functions)
	if !diags.HasErrors() {
		return v, nil
	}
	reason := whyFailed(name, args)
	if reason == "" {
		return cty.DynamicVal, nil
	}
	return cty.DynamicVal, hcl.Diagnostics{{Severity: hcl.DiagError, Summary: name + "() " + reason, Subject: &at}}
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
	case "concat", "flatten", "merge", "values", "reverse", "one", "tolist", "tomap", "tostring", "coalescelist",
		"sensitive", "nonsensitive", "chomp", "trimspace", "lower", "upper":
		return v
	case "slice", "element", "chunklist", "lookup":
		if n == 0 {
			return v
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
