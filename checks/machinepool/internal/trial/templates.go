package trial

import (
	"maps"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// templateCall renders templatefile(path, variables) or templatestring(text, variables). names has the
// local names at the call, such as those of a for expression. If it cannot render, the result is unknown.
func (s *scope) templateCall(function string, call *hclsyntax.FunctionCallExpr, args []cty.Value, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	var template hclsyntax.Expression
	if text, isText := AsString(args[0]); isText && function == "templatestring" {
		template = s.parseTemplate("", []byte(text))
	} else if file, content, found := s.file(args[0]); found {
		template = s.parseTemplate(s.module.Tree.DisplayPath(file), content)
	}

	variables, known := templateVariables(args[1])
	if template == nil || !known {
		return cty.DynamicVal, nil
	}
	// With { gpu = var.gpu }, users decide whether the template takes `%{ if gpu }`. Record that the enclosing
	// declaration may have such a condition, so that later runs try both outcomes, and not only the default.
	if s.run.currentDeclaration.dependencies.has(readsUserVariables) {
		s.run.recordDependency(readsUndecidedCondition)
	}
	s.markUserSettable(variables, call.Args[len(call.Args)-1], names)
	return s.evaluate(template, &hcl.EvalContext{Variables: variables})
}

// templateFile renders the data source template_file.
func (s *scope) templateFile(r *Resource) cty.Value {
	text, isText := AsString(r.Value("template"))
	template := s.parseTemplate("", []byte(text))
	if !isText || template == nil {
		return cty.DynamicVal
	}

	variables, _ := templateVariables(r.Value("vars"))
	v, _ := s.evaluate(template, &hcl.EvalContext{Variables: variables}) // a failure is unknown
	return v
}

func templateVariables(v cty.Value) (variables map[string]cty.Value, known bool) {
	if !iterable(v) || !hasFields(v) {
		return nil, false
	}
	variables = map[string]cty.Value{}
	maps.Copy(variables, v.AsValueMap())
	return variables, true
}

// parseTemplate returns nil for an invalid template. name is empty unless it is a file.
func (s *scope) parseTemplate(name string, content []byte) hclsyntax.Expression {
	key := name
	if name == "" {
		key = string(content)
	}
	template, parsed := s.run.evaluator.templates[key]
	if parsed {
		return template
	}

	if !module.TooDeep(content) {
		if expr, diags := hclsyntax.ParseTemplate(content, name, hcl.InitialPos); !diags.HasErrors() {
			template = expr
		}
	}
	s.run.evaluator.templates[key] = template
	return template
}

// userSettablePrefix marks a template variable that users can change. An hcl.EvalContext holds only
// values, so the mark is a second variable with this prefix, which no HCL name can have.
const userSettablePrefix = "\ue005"

func isUserSettable(names *hcl.EvalContext, variable string) bool {
	return names.Variables[userSettablePrefix+variable] != cty.NilVal
}

// markUserSettable marks the template variables that users can change: in { gpu = var.gpu, port = 22 },
// only gpu. The marks matter only in a run that tries the outcomes of conditions.
func (s *scope) markUserSettable(variables map[string]cty.Value, variablesExpr hclsyntax.Expression, names *hcl.EvalContext) {
	object, isObject := variablesExpr.(*hclsyntax.ObjectConsExpr)
	if !isObject || !s.run.exploresBranches() {
		return
	}

	for _, item := range object.Items {
		if s.exprReadsUserVariables(item.ValueExpr, names) {
			variables[userSettablePrefix+module.KeyText(item.KeyExpr)] = cty.True
		}
	}
}

// exprReadsUserVariables evaluates an expression once more, to see what it reads. Evaluating also records
// the string literals that findings point at, so the repeated ones are dropped again.
func (s *scope) exprReadsUserVariables(expr hclsyntax.Expression, names *hcl.EvalContext) bool {
	literalCount := len(s.run.literals)
	outer := s.run.beginTrackingDependencies()
	s.value(expr, names)
	dependencies := s.run.endTrackingDependencies(outer)
	s.run.literals = s.run.literals[:literalCount]
	return dependencies.has(readsUserVariables)
}
