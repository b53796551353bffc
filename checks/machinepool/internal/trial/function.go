package trial

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// evalCall evaluates a function call in a simulated apply. Besides Terraform's own values, its arguments may be:
//
//   - partly known strings, such as "id=" followed by UnknownMark;
//   - exports, which stand for the values in var.captf_cluster_outputs. They are not null, but have no type
//     until a function needs one.
func (s *scope) evalCall(call *hclsyntax.FunctionCallExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	name := strings.TrimPrefix(call.Name, "core::")
	switch name {
	case "try":
		return s.evalTry(call, names)
	case "can":
		return s.evalCan(call, names), nil
	}

	var args []cty.Value
	for n, expr := range call.Args {
		v, diags := s.evaluate(expr, names)
		if diags.HasErrors() {
			return v, diags
		}
		isExpanded := call.ExpandFinal && n == len(call.Args)-1 // as in max(list...)
		if !isExpanded {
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

// specialFunction handles the calls that the ordinary implementation would fail or leave unknown,
// because of simulated values. v counts only if handled is true.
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
		wouldFail := n > 1
		return cty.DynamicVal, wouldFail
	case len(args) == 1: // such as base64encode of a partly known string
		return s.textFunction(name, args[0])
	case name == "lookup" && hasKey(args[0], wildcardKey):
		// A block with an unknown for_each is simulated as one instance, which any key selects.
		return wildcardElement(args[0])
	case name == "lookup" && !PartialToUnknown(args[1]).IsKnown():
		// The key is not fully known. The result is unknown too, unless this run tries one of the elements.
		return s.assumedElement(args[0], call), true
	case name == "coalesce":
		// A partly known string is assumed not to be empty.
		text, _ := AsString(args[0])
		return args[0], isPartlyKnown(text)
	}
	return cty.NilVal, false
}
