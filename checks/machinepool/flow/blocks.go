package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// evalBody returns which inputs each argument of a block depends on (its taints), as an object with a
// field for each argument that is not in skip. The nested blocks of each type become a list. path is the
// block's address, with which findings show how an input reaches an argument. For example:
//
//	image = var.a            image depends on a
//	tag { value = var.b }    tag[0].value depends on b
func (i *moduleInstance) evalBody(e *env, b *hclsyntax.Body, path string, skip []string) *Value {
	out := &Value{fields: map[string]*Value{}, hasOnlyKnownFields: true}
	for name, a := range b.Attributes {
		if slices.Contains(skip, name) {
			continue
		}
		reachesArgument := func() Step { return Step{Text: path + "." + name, Range: a.NameRange} }
		out.fields[name] = i.taintsOf(e, a.Expr).withStep(i.recordsDependencyPaths(), reachesArgument)
	}

	for _, nested := range b.Blocks {
		name, content, dynamic := nestedBlock(nested)
		if content == nil || slices.Contains(skip, name) {
			continue
		}
		for _, generated := range i.blockInstances(e, dynamic) { // A static block has one instance.
			v := i.evalBody(generated.env, content, path+"."+name, nil)
			if dynamic != nil {
				v = v.withTaint(i.forEachTaint(e, dynamic, path, name))
			}
			out.fields[name] = appendBlock(out.fields[name], v)
		}
	}
	return out
}

// forEachTaint returns the inputs that decide which blocks a dynamic block generates.
func (i *moduleInstance) forEachTaint(e *env, dynamic *hclsyntax.Block, path, name string) Taint {
	collection := i.taintsOf(e, argumentExpr(dynamic.Body, "for_each"))
	ofKeysAndLength := collection.ownTaint
	return asIndirectDependency(ofKeysAndLength).withStep(func() Step {
		return Step{Text: path + "." + name, Range: dynamic.DefRange()}
	})
}

// appendBlock adds a block to the list of its type, which it creates if necessary.
func appendBlock(list, block *Value) *Value {
	if list == nil || list.fields == nil {
		list = &Value{isList: true, fields: map[string]*Value{}}
	}
	list.fields[indexKey(len(list.fields))] = block
	return list
}

// nestedBlock returns the type and content of a nested block, and b itself if it is dynamic.
func nestedBlock(b *hclsyntax.Block) (name string, content *hclsyntax.Body, dynamic *hclsyntax.Block) {
	if b.Type != "dynamic" || len(b.Labels) != 1 {
		return b.Type, b.Body, nil
	}
	for _, c := range b.Body.Blocks {
		if c.Type == "content" {
			return b.Labels[0], c.Body, b
		}
	}
	return b.Labels[0], nil, b
}

func argumentExpr(b *hclsyntax.Body, name string) hclsyntax.Expression {
	if a := b.Attributes[name]; a != nil {
		return a.Expr
	}
	return nil
}

// BlockTaint returns the taint of an argument in the nested blocks of a type. Unless selector is empty,
// only blocks with selector = selectorValue count, such as those with resource_type = "volume".
func (n *Node) BlockTaint(block, argument, selector, selectorValue string) Taint {
	blocks := n.writtenArguments().fields[block]
	if blocks == nil {
		return Taint{}
	}
	var out Taint
	index := 0 // This loop visits the blocks in the order in which evalBody listed them.
	for _, b := range module.Blocks(n.resource.Block.Body, block) {
		for _, generated := range n.instance.blockInstances(n.iteratorEnv(), b.Dynamic) {
			v := blocks.fields[indexKey(index)]
			if v == nil {
				v = blocks.element() // The list lacks this index, so take what any of its blocks depends on.
			}
			if selector == "" || n.argumentMayEqual(generated.env, b.Body, selector, selectorValue) {
				out = join(out, v.child(argument).totalTaint())
			}
			index++
		}
	}
	return out
}

func (n *Node) argumentMayEqual(e *env, b *hclsyntax.Body, name, value string) bool {
	x := argumentExpr(b, name)
	if x == nil {
		return false
	}
	v := e.evaluate(n.instance.fixedInputsScope, x)
	return !v.IsWhollyKnown() || textOf(v) == value
}
