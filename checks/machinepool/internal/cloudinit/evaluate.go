package cloudinit

import (
	"maps"
	"path"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
)

// maxSteps bounds the expressions that are evaluated for one module and its calls.
const maxSteps = 100_000

// instance is one call of a module. It evaluates expressions to texts with gaps, where
// module.Scope knows nothing of a text that has any unknown part.
type instance struct {
	module *module.Module
	// parent and call are nil for the root module.
	parent *instance
	call   *module.Call

	// known has the values of locals, variables and outputs by address.
	known    map[string]value
	children map[*module.Call]*instance
	steps    *int
}

// bindings are the variables of a template, and iterators.
type bindings map[string]value

func (b bindings) with(name string, v value) bindings {
	out := bindings{}
	maps.Copy(out, b)
	out[name] = v
	return out
}

func newInstance(m *module.Module, steps *int) *instance {
	return &instance{module: m, known: map[string]value{}, children: map[*module.Call]*instance{}, steps: steps}
}

func (i *instance) child(call *module.Call) *instance {
	if i.children[call] == nil {
		child := newInstance(call.Module, i.steps)
		child.parent, child.call = i, call
		i.children[call] = child
	}
	return i.children[call]
}

func (i *instance) evaluate(expr hclsyntax.Expression, names bindings) value {
	*i.steps++
	if *i.steps > maxSteps {
		return unknown()
	}
	switch x := expr.(type) {
	case *hclsyntax.LiteralValueExpr:
		return constant(x.Val, x.Range())
	case *hclsyntax.ParenthesesExpr:
		return i.evaluate(x.Expression, names)
	case *hclsyntax.TemplateWrapExpr:
		return i.evaluate(x.Wrapped, names)
	case *hclsyntax.TemplateExpr:
		return concatenate(i.evaluateAll(x.Parts, names)...)
	case *hclsyntax.TemplateJoinExpr:
		return concatenate(i.evaluate(x.Tuple, names).items...)
	case *hclsyntax.ConditionalExpr:
		return union(i.evaluate(x.TrueResult, names), i.evaluate(x.FalseResult, names))
	case *hclsyntax.TupleConsExpr:
		return value{items: i.evaluateAll(x.Exprs, names)}
	case *hclsyntax.ObjectConsExpr:
		var object value
		for _, item := range x.Items {
			object.fields = append(object.fields, field{module.KeyText(item.KeyExpr), item.KeyExpr.Range(), i.evaluate(item.ValueExpr, names)})
		}
		return object
	case *hclsyntax.ForExpr:
		var list value
		for _, element := range elements(i.evaluate(x.CollExpr, names)) {
			list.items = append(list.items, i.evaluate(x.ValExpr, names.with(x.ValVar, element)))
		}
		return list
	case *hclsyntax.FunctionCallExpr:
		return i.function(x, names)
	case *hclsyntax.RelativeTraversalExpr:
		return descend(i.evaluate(x.Source, names), x.Traversal, 0)
	case *hclsyntax.ScopeTraversalExpr:
		return i.reference(x.Traversal, names)
	}
	return unknown()
}

func (i *instance) evaluateAll(list []hclsyntax.Expression, names bindings) []value {
	out := make([]value, len(list))
	for n, x := range list {
		out[n] = i.evaluate(x, names)
	}
	return out
}

// argument is null if the body does not have it.
func (i *instance) argument(body *hclsyntax.Body, name string, names bindings) value {
	if a := body.Attributes[name]; a != nil {
		return i.evaluate(a.Expr, names)
	}
	return value{}
}

func constant(v cty.Value, at hcl.Range) value {
	switch {
	case v.IsNull():
		return value{}
	case v.IsKnown() && v.Type() == cty.String:
		return literal(v.AsString(), at)
	}
	return unknown()
}

// elements are what a loop visits. An unknown collection has one unknown element, and
// the pieces of the payload are the payload.
func elements(collection value) []value {
	out := append([]value{}, collection.items...)
	for _, f := range collection.fields {
		out = append(out, f.value)
	}
	if len(collection.variants) > 0 {
		out = append(out, value{variants: collection.variants})
	}
	return out
}

func descend(v value, steps hcl.Traversal, from int) value {
	for n := from; n < len(steps); n++ {
		v = v.attribute(shape.StepName(steps, n))
	}
	return v
}

func (i *instance) reference(t hcl.Traversal, names bindings) value {
	if v, bound := names[t.RootName()]; bound {
		return descend(v, t, 1)
	}
	name := shape.StepName(t, 1)
	switch t.RootName() {
	case "var":
		return descend(i.variable(name), t, 2)
	case "local":
		if local := i.module.Local(name); local != nil {
			return descend(i.named("local."+name, local.Expr), t, 2)
		}
	case "path":
		if name == "module" {
			return literal(i.module.Dir, t.SourceRange())
		}
	case "module":
		if call := i.module.Call(name); call != nil && call.Module != nil {
			return descend(i.child(call).output(shape.StepName(t, 2)), t, 3)
		}
	case "data":
		if data := i.module.DataSource("template_file", shape.StepName(t, 2)); name == "template_file" && data != nil {
			return i.templateData(data)
		}
	}
	return unknown()
}

// named evaluates a declaration once. In a cycle it is unknown.
func (i *instance) named(address string, expr hclsyntax.Expression) value {
	if v, ok := i.known[address]; ok {
		return v
	}
	i.known[address] = unknown()
	v := i.evaluate(expr, nil)
	i.known[address] = v
	return v
}

func (i *instance) variable(name string) value {
	declared := i.module.Variable(name)
	switch {
	case i.call == nil && name == contract.BootstrapData:
		return literal(payloadMark, hcl.Range{})
	case i.call != nil && i.call.Arguments[name] != nil:
		return i.parent.named("module."+i.call.Name+"."+name, i.call.Arguments[name].Expr)
	case declared != nil && declared.Default != nil:
		return i.named("var."+name, declared.Default.Expr)
	}
	return unknown()
}

func (i *instance) output(name string) value {
	output := i.module.Output(name)
	if output == nil || output.Value == nil {
		return unknown()
	}
	return i.named("output."+name, output.Value.Expr)
}

// templateData renders a data source of the template provider.
func (i *instance) templateData(data *module.Resource) value {
	if v, ok := i.known[data.Address()]; ok {
		return v
	}
	i.known[data.Address()] = unknown()
	v := i.render(i.argument(data.Block.Body, "template", nil), i.argument(data.Block.Body, "vars", nil))
	i.known[data.Address()] = v
	return v
}

// file is the content of a file of the module.
func (i *instance) file(name value) value {
	file := path.Clean(name.first())
	source, ok := i.module.Tree.Files[file]
	if !ok {
		return unknown()
	}
	end := hcl.Pos{Line: len(source) + 1} // no file has more lines than that
	return literal(string(source), hcl.Range{Filename: i.module.Tree.DisplayPath(file), Start: hcl.InitialPos, End: end})
}

// render evaluates a text as a template.
func (i *instance) render(template, variables value) value {
	source := []byte(template.first())
	if len(source) == 0 || module.TooDeep(source) {
		return unknown()
	}
	// Parsing is paid for, so that a template which renders itself comes to an end soon.
	*i.steps += len(source)/100 + 100
	at := template.variants[0][0].at
	expr, diagnostics := hclsyntax.ParseTemplate(source, at.Filename, hcl.Pos{Line: at.Start.Line, Column: at.Start.Column})
	if diagnostics.HasErrors() {
		return unknown()
	}
	names := bindings{}
	for _, f := range variables.fields {
		names[f.name] = union(names[f.name], f.value)
	}
	return i.evaluate(expr, names)
}
