package flow

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// dataSourceAttribute returns the taint of an attribute of the data source n: the module's inputs whose
// change would change it. For example:
//
//	data "aws_ami" "node" { name_regex = var.kubernetes_version }
//
// The attribute name_regex just repeats the argument. The provider computes id, so all arguments taint that.
func (n *Node) dataSourceAttribute(name string) *Value {
	if argument, ok := n.writtenArguments().fields[name]; ok {
		return argument
	}
	t := n.dataSourceTaint()
	if ownResource := n.resourceReadByDataSource(); ownResource != nil {
		return ownResource.attribute(name).withTaint(t)
	}
	if n.rendersArgumentsInto(name) {
		// An attribute such as rendered of cloudinit_config embeds the bootstrap data, perhaps in base64.
		t.payloadEncodings = n.renderedForms(t.payloadEncodings)
	}
	out := *valueWithTaint(t)
	// Remember the data source. If the value lists the pool's instances, a rule asks which ones it omits.
	out.listings = []listing{{dataSources: []*Node{n}}}
	return &out
}

// dataSourceTaint returns the inputs on which a data source's result depends: through its arguments,
// and through depends_on, which defers the read until a changed dependency is applied.
func (n *Node) dataSourceTaint() Taint {
	maxCertainty := Maybe
	if n.factsCertainty == Yes && n.typeFacts.Reads { // The arguments decide the result.
		maxCertainty = Yes
	}
	t := n.effectiveArguments().totalTaint().atMost(maxCertainty)
	for _, e := range n.resource.DependsOn {
		t = join(t, n.dependsOnTaint(n.instance, e))
	}
	for i := n.instance; i.parent != nil; i = i.parent { // depends_on of a module call applies to all that is in it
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
		return Taint{} // another data source has no change to apply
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
		value := n.instance.taintsOf(n.iteratorEnv(), a.Expr)
		for _, origin := range value.copiedFrom {
			if origin.node.Managed() && origin.node.resource.Type == n.resource.Type {
				return origin.node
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
	if !complete {
		return nil // the expression is too large to compare
	}
	for _, r := range n.instance.module.Resources {
		if a := r.Block.Body.Attributes["name"]; r.Type == n.resource.Type && a != nil {
			if text, _ := n.instance.canonicalText(a.Expr); text == wanted {
				return n.instance.node(r)
			}
		}
	}
	return nil
}
