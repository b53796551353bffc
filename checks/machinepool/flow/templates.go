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
	vars := i.eval(e, x.Args[1])
	name := e.evaluate(i.fixedInputsScope, x.Args[0])
	t := i.run.readTemplate(i, name)
	if t.expr == nil {
		return i.embeddedInText(join(vars.totalTaint(), i.eval(e, x.Args[0]).totalTaint())).atMost(Maybe)
	}
	varsIn := cachePerScope(func(s *module.Scope) cty.Value { return e.evaluate(s, x.Args[1]) })
	inner := (*env)(nil)
	for _, ref := range t.expr.Variables() {
		if root := ref.RootName(); inner.lookup(root) == nil {
			inner = inner.bind(root, vars.child(root))
			inner.concreteValue = func(s *module.Scope) cty.Value { return attributeValue(varsIn(s), root) }
		}
	}
	return i.eval(inner, t.expr)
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
