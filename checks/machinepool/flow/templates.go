package flow

import (
	"path"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// template is a parsed template file; expr is nil when it cannot be read.
type template struct {
	expr hclsyntax.Expression
}

// evalTemplateFile returns the taints of a templatefile call by analyzing the file, so that an unused
// variable has no effect.
func (i *moduleInstance) evalTemplateFile(e *env, x *hclsyntax.FunctionCallExpr) *Value {
	vars := i.taintsOf(e, x.Args[1])
	name := e.evaluate(i.fixedInputsScope, x.Args[0])
	t := i.run.readTemplate(i, name)
	if t.expr == nil { // The file may use any of the variables.
		return i.embeddedInText(join(vars.totalTaint(), i.taintsOf(e, x.Args[0]).totalTaint())).atMost(Maybe)
	}
	varsIn := cachePerScope(func(s *module.Scope) cty.Value { return e.evaluate(s, x.Args[1]) })
	return i.taintsOf(t.bindVariables(vars, varsIn), t.expr)
}

// bindVariables returns the names that the template uses, each with its taints and its actual value.
// That value differs between scopes, which give the module's inputs different values.
func (t *template) bindVariables(taints *Value, valuesIn func(*module.Scope) cty.Value) *env {
	var names *env // A template sees none of the caller's names.
	for _, ref := range t.expr.Variables() {
		if name := ref.RootName(); names.lookup(name) == nil {
			names = names.bind(name, taints.child(name))
			names.concreteValue = func(s *module.Scope) cty.Value { return attributeValue(valuesIn(s), name) }
		}
	}
	return names
}

func (i *moduleInstance) hasUnreadableTemplate(x *hclsyntax.FunctionCallExpr) bool {
	return trimCorePrefix(x.Name) == "templatefile" && len(x.Args) == 2 && i.run.readTemplate(i, i.fixedInputsScope.Value(x.Args[0], nil)).expr == nil
}

func (r *analysisRun) readTemplate(i *moduleInstance, name cty.Value) *template {
	if !name.IsKnown() || name.IsNull() || name.Type() != cty.String {
		return &template{}
	}
	file := path.Clean(name.AsString())
	if t := r.templates[file]; t != nil {
		return t
	}
	t := &template{}
	r.templates[file] = t
	source, ok := i.module.Tree.Files[file]
	if !ok || module.TooDeep(source) {
		return t
	}
	expr, diags := hclsyntax.ParseTemplate(source, i.module.Tree.DisplayPath(file), hcl.InitialPos)
	if !diags.HasErrors() {
		t.expr = expr
	}
	return t
}
