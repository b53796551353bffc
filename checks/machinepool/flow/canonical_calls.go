package flow

import (
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// writeCall appends the canonical text of a function call. That text serves to compare expressions whose values
// are unknown, so equivalent ones must give the same text. These three do:
//
//	"pool-${var.name}"
//	join("-", ["pool", var.name])
//	format("pool-%s", var.name)
//
// A call that cannot be expanded is written between delimiters, which set it apart from literal text.
// Inside a template file, templateVars has the canonical text of each of its variables.
func (s *canonicalWriter) writeCall(i *moduleInstance, x *hclsyntax.FunctionCallExpr, templateVars map[string]string) {
	name := trimCorePrefix(x.Name)
	switch {
	case len(x.Args) == 0:
		// Written as a plain call below.
	case functionClasses[name] == returnsArgument:
		s.write(i, x.Args[0], templateVars)
		return
	case name == "join" && len(x.Args) == 2:
		if list, ok := stripParentheses(x.Args[1]).(*hclsyntax.TupleConsExpr); ok {
			separator, _ := i.canonicalText(x.Args[0])
			s.writeAll(i, list.Exprs, templateVars, separator)
			return
		}
	case name == "format":
		if s.writeFormat(i, x.Args, templateVars) {
			return
		}
	case name == "templatefile" && len(x.Args) == 2:
		if s.writeTemplateFile(i, x, templateVars) {
			return
		}
	}
	s.WriteString(delimiter + name + "(")
	s.writeAll(i, x.Args, templateVars, delimiter+",")
	s.WriteString(")" + delimiter)
}

// writeFormat writes a call of format that uses only %s and %d. It returns false for any other.
func (s *canonicalWriter) writeFormat(i *moduleInstance, args []hclsyntax.Expression, templateVars map[string]string) bool {
	pattern, diags := args[0].Value(nil)
	pieces := strings.Split(strings.ReplaceAll(textOf(pattern), "%d", "%s"), "%s")
	verbs, operands := len(pieces)-1, len(args)-1
	hasOtherVerb := strings.Contains(strings.Join(pieces, ""), "%")
	if diags.HasErrors() || verbs != operands || hasOtherVerb {
		return false
	}
	for n, piece := range pieces {
		if n > 0 {
			s.write(i, args[n], templateVars)
		}
		s.WriteString(piece)
	}
	return true
}

// writeTemplateFile writes the template with its variables substituted. It returns false if it cannot.
func (s *canonicalWriter) writeTemplateFile(i *moduleInstance, x *hclsyntax.FunctionCallExpr, templateVars map[string]string) bool {
	fileName := i.fixedInputsScope.Value(x.Args[0], nil)
	t := i.run.readTemplate(i, fileName)
	vars, ok := stripParentheses(x.Args[1]).(*hclsyntax.ObjectConsExpr)
	if t.expr == nil || !ok {
		return false
	}
	inner := map[string]string{}
	for _, item := range vars.Items {
		// Each variable gets its own text, but shares the step limit and the detection of cycles.
		part := &canonicalWriter{stepsLeft: s.stepsLeft, inProgress: s.inProgress}
		part.write(i, item.ValueExpr, templateVars)
		s.stepsLeft = part.stepsLeft
		inner[module.KeyText(item.KeyExpr)] = part.String()
	}
	s.write(i, t.expr, inner)
	return true
}
