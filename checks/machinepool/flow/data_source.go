package flow

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// dataSourceAttribute returns the inputs that an attribute of the data source n depends on.
func (n *Node) dataSourceAttribute(name string) *Value {
	if written, ok := n.writtenArguments().fields[name]; ok {
		return written
	}
	t := n.dataSourceTaint()
	if ownResource := n.resourceReadByDataSource(); ownResource != nil {
		return ownResource.attribute(name).withTaint(t)
	}
	if n.rendersArgumentsInto(name) {
		t.payloadEncodings = n.renderedForms(t.payloadEncodings)
	}
	out := *valueWithTaint(t)
	// If the value ends up in a list of instances, a rule asks which ones this query omits.
	out.listings = []listing{{dataSources: []*Node{n}}}
	return &out
}

// dataSourceTaint returns the inputs on which a data source's result depends: through its arguments,
// and through depends_on, which defers the read until a changed dependency is applied.
func (n *Node) dataSourceTaint() Taint {
	maxCertainty := Maybe
	if n.factsCertainty == Yes && n.typeFacts.Reads { // Its arguments are known to decide its result.
		maxCertainty = Yes
	}
	t := n.effectiveArguments().totalTaint().atMost(maxCertainty)
	for _, e := range n.resource.DependsOn {
		t = join(t, n.dependsOnTaint(n.instance, e))
	}
	for i := n.instance; i.parent != nil; i = i.parent {
		for _, e := range i.call.DependsOn {
			t = join(t, n.dependsOnTaint(i.parent, e))
		}
	}
	return t
}

// dependsOnTaint returns the taint of any change to one entry of depends_on.
func (n *Node) dependsOnTaint(i *moduleInstance, e hclsyntax.Expression) Taint {
	ref, diags := hcl.AbsTraversalForExpr(e)
	if diags.HasErrors() || ref.RootName() == "data" {
		return Taint{}
	}
	t := i.evalReference(nil, ref).totalTaint()
	if c := i.module.Call(stepName(ref, 1)); ref.RootName() == "module" && c != nil && c.Module != nil {
		t = join(t, i.child(c).anyChangeTaint())
	}
	return asIndirectDependency(t).withStep(func() Step { return Step{Text: n.address + " (depends_on)", Range: e.Range()} })
}

// anyChangeTaint returns the inputs that change any managed resource of a module, or of the modules
// that it calls, at any depth.
func (i *moduleInstance) anyChangeTaint() Taint {
	var t Taint
	for _, r := range i.module.Resources {
		t = join(t, i.node(r).anyChangeTaint())
	}
	for _, c := range i.module.Calls {
		if c.Module != nil {
			t = join(t, i.child(c).anyChangeTaint())
		}
	}
	return join(t, i.repetitionTaint)
}

// resourceReadByDataSource returns the module's own resource that the data source n reads, or nil.
func (n *Node) resourceReadByDataSource() *Node {
	if !n.readResourceLoaded {
		n.readResourceLoaded = true
		n.readResource = n.findReadResource()
	}
	return n.readResource
}

// findReadResource looks for a managed resource of the same type that n refers to, or that has the same
// name argument.
func (n *Node) findReadResource() *Node {
	for _, a := range module.SortedAttributes(n.resource.Block.Body) {
		for _, o := range n.instance.taintsOf(n.iteratorEnv(), a.Expr).copiedFrom {
			if o.node.Managed() && o.node.resource.Type == n.resource.Type {
				return o.node
			}
		}
	}
	return n.resourceWithSameName()
}

// resourceWithSameName compares the expressions of the name arguments, whose values may be unknown.
func (n *Node) resourceWithSameName() *Node {
	name := n.resource.Block.Body.Attributes["name"]
	if name == nil {
		return nil
	}
	wanted, complete := n.instance.canonicalText(name.Expr)
	for _, r := range n.instance.module.Resources {
		if a := r.Block.Body.Attributes["name"]; r.Type == n.resource.Type && a != nil && complete {
			if text, _ := n.instance.canonicalText(a.Expr); text == wanted {
				return n.instance.node(r)
			}
		}
	}
	return nil
}
