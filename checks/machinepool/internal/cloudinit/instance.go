package cloudinit

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// instance is one call of a module.
type instance struct {
	*evaluator
	module *module.Module
	// path starts the addresses in this instance. It is empty, and parent and call are nil, for the root module.
	path   string
	parent *instance
	call   *module.Call

	children map[*module.Call]*instance
	// reaching says by address what refers to the payload.
	reaching map[string]bool
}

func newRoot(m *module.Module) *instance {
	return newInstance(m, &evaluator{bootstrapFormat: "cloud-config", templates: map[piece]hclsyntax.Expression{}})
}

func newInstance(m *module.Module, e *evaluator) *instance {
	return &instance{evaluator: e, module: m, children: map[*module.Call]*instance{}, reaching: map[string]bool{}}
}

func (i *instance) child(call *module.Call) *instance {
	if i.children[call] == nil {
		child := newInstance(call.Module, i.evaluator)
		child.path, child.parent, child.call = i.path+"module."+call.Name+".", i, call
		i.children[call] = child
	}
	return i.children[call]
}

// walk visits the instance and those of the local modules that it calls.
func (i *instance) walk(visit func(*instance)) {
	i.steps++
	visit(i)
	for _, call := range i.module.Calls {
		if call.Module != nil && !i.exhausted() {
			i.child(call).walk(visit)
		}
	}
}

func (i *instance) reference(t hcl.Traversal, names bindings) value {
	if v, bound := names[t.RootName()]; bound {
		return i.descend(v, t[1:])
	}
	name := shape.StepName(t, 1)
	switch t.RootName() {
	case "var":
		if name != "" {
			return i.descend(i.named("var."+name, func() value { return i.typed(name, i.variable(name)) }), t[2:])
		}
	case "local":
		if local := i.module.Local(name); local != nil {
			return i.descend(i.named("local."+name, func() value { return i.evaluate(local.Expr, nil) }), t[2:])
		}
	case "path":
		if name == "module" {
			return literal(i.module.Dir, t.SourceRange())
		}
	case "module":
		if call := i.module.Call(name); call != nil && call.Module != nil {
			return i.descend(repeated(call.Block.Body, i.child(call).outputs(t[2:])), t[2:])
		}
	}
	if r, rest := i.resourceOf(t); r != nil {
		if v := i.named(r.Address(), func() value { return i.resource(r) }); v.kind != nullKind {
			return i.descend(v, rest)
		}
	}
	out := unknown()
	if i.reaches(t) {
		out = gap(derivedMark)
	}
	out.origin = i.path + module.TraversalText(t)
	return out
}

// named evaluates a declaration once in a scenario. In a cycle it is unknown.
func (i *instance) named(address string, evaluate func() value) value {
	address = i.path + address
	if v, ok := i.scenario.known[address]; ok {
		return v
	}
	i.scenario.known[address] = unknown()
	v := evaluate()
	if v.origin == "" {
		v.origin = address
	}
	i.scenario.known[address] = v
	return v
}

func (i *instance) variable(name string) value {
	declared := i.module.Variable(name)
	switch {
	case i.call == nil && name == contract.BootstrapData:
		return gap(payloadMark)
	case i.call == nil && name == contract.BootstrapFormat:
		return quoted(i.bootstrapFormat, hcl.Range{})
	case i.call != nil && i.call.Arguments[name] != nil:
		return i.parent.evaluate(i.call.Arguments[name].Expr, i.parent.each(i.call.Block.Body))
	case declared == nil || declared.Default == nil:
		return unknown()
	}
	v := i.evaluate(declared.Default.Expr, nil)
	if i.call == nil {
		v.byDefault, v.origin = true, ""
	}
	return v
}

// typed fills in the defaults of the optional attributes in a variable's type.
func (i *instance) typed(name string, v value) value {
	declared := i.module.Variable(name)
	if declared == nil || declared.Type == nil {
		return v
	}
	return i.withDefaults(v, declared.Type.Expr)
}

func (i *instance) withDefaults(v value, constraint hclsyntax.Expression) value {
	call, ok := constraint.(*hclsyntax.FunctionCallExpr)
	if !ok || len(call.Args) == 0 || v.kind == textKind {
		return v
	}
	inner := call.Args[0]
	if call.Name == "optional" {
		if v.kind == nullKind && len(call.Args) > 1 {
			v = i.evaluate(call.Args[1], nil)
		}
		return i.withDefaults(v, inner)
	}
	out := v
	switch attributes, isObject := inner.(*hclsyntax.ObjectConsExpr); {
	case v.kind == listKind:
		out = list(lists.Map(v.items, func(item value) value { return i.withDefaults(item, inner) })...)
	case v.kind == objectKind && isObject:
		var fields []field
		for _, attribute := range attributes.Items {
			f := field{name: module.KeyText(attribute.KeyExpr), at: attribute.KeyExpr.Range()}
			f.value = i.withDefaults(i.scenario.index(v, quoted(f.name, f.at)), attribute.ValueExpr)
			fields = append(fields, f)
		}
		out = object(fields...)
	case v.kind == objectKind:
		out = object(lists.Map(v.fields, func(f field) field { return field{f.name, f.at, i.withDefaults(f.value, inner)} })...)
	}
	out.origin, out.byDefault = v.origin, v.byDefault
	return out
}

// outputs has the output that the steps name, or all if they name none.
func (i *instance) outputs(steps hcl.Traversal) value {
	wanted := ""
	for _, step := range slices.Backward(steps) {
		if attribute, ok := step.(hcl.TraverseAttr); ok {
			wanted = attribute.Name
		}
	}
	var fields []field
	for _, output := range i.module.Outputs {
		if output.Value != nil && (wanted == "" || wanted == output.Name) {
			v := i.named("output."+output.Name, func() value { return i.evaluate(output.Value.Expr, nil) })
			fields = append(fields, field{name: output.Name, value: v})
		}
	}
	return object(fields...)
}

// resourceOf finds the resource or data source that a reference starts with.
func (i *instance) resourceOf(t hcl.Traversal) (r *module.Resource, rest hcl.Traversal) {
	if t.RootName() == "data" && len(t) > 2 {
		return i.module.DataSource(shape.StepName(t, 1), shape.StepName(t, 2)), t[3:]
	}
	for _, r := range i.module.Resources {
		if r.Type == t.RootName() && r.Name == shape.StepName(t, 1) {
			return r, t[2:]
		}
	}
	return nil, nil
}

// each binds the iterator of a block with for_each. Each element has its scenario.
func (i *instance) each(body *hclsyntax.Body) bindings {
	if body.Attributes["for_each"] == nil {
		return nil
	}
	source := i.argument(body, "for_each", nil)
	entries := source.entries()
	if len(entries) == 0 {
		return nil
	}
	return bindings{"each": iterator(entries[i.scenario.choose("each "+source.origin, len(entries))])}
}

func iterator(entry field) value {
	return object(field{name: "key", value: entry.key()}, field{name: "value", value: entry.value})
}

// repeated is what a reference to a block yields, given one of its instances.
func repeated(body *hclsyntax.Body, one value) value {
	switch {
	case body.Attributes["count"] != nil:
		return list(one)
	case body.Attributes["for_each"] != nil:
		return object(field{name: unknownMark, value: one})
	}
	return one
}

// reaches reports whether a reference leads to the payload in any way.
func (i *instance) reaches(t hcl.Traversal) bool {
	address := t.RootName() + "." + shape.StepName(t, 1)
	if t.RootName() == "data" {
		address += "." + shape.StepName(t, 2)
	}
	if _, known := i.reaching[address]; !known {
		i.reaching[address] = false // in a cycle
		i.reaching[address] = i.declarationReaches(t)
	}
	return i.reaching[address]
}

func (i *instance) declarationReaches(t hcl.Traversal) bool {
	name := shape.StepName(t, 1)
	switch t.RootName() {
	case "var":
		if i.call == nil {
			return name == contract.BootstrapData
		}
		argument := i.call.Arguments[name]
		return argument != nil && i.parent.argumentReaches(i.call.Block.Body, argument.Expr)
	case "local":
		local := i.module.Local(name)
		return local != nil && i.expressionReaches(local.Expr)
	case "module":
		call := i.module.Call(name)
		return call != nil && i.bodyReaches(call.Block.Body)
	}
	r, _ := i.resourceOf(t)
	return r != nil && i.bodyReaches(r.Block.Body)
}

func (i *instance) expressionReaches(expr hclsyntax.Expression) bool {
	return slices.ContainsFunc(expr.Variables(), i.reaches)
}

// argumentReaches also looks at what `each` stands for in the block.
func (i *instance) argumentReaches(block *hclsyntax.Body, expr hclsyntax.Expression) bool {
	forEach := block.Attributes["for_each"]
	return i.expressionReaches(expr) || forEach != nil && i.expressionReaches(forEach.Expr)
}

func (i *instance) bodyReaches(body *hclsyntax.Body) bool {
	for _, attribute := range module.SortedAttributes(body) {
		if i.expressionReaches(attribute.Expr) {
			return true
		}
	}
	return slices.ContainsFunc(body.Blocks, func(b *hclsyntax.Block) bool { return i.bodyReaches(b.Body) })
}
