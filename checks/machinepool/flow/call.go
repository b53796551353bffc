package flow

import (
	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// These are the positions of the steps in a reference such as module.network.subnets[0].
const (
	callNameStep   = 1 // network
	outputNameStep = 2 // subnets
)

// child returns the analysis state of the module that c calls. That state holds taints: for each value,
// the inputs of the root module that it depends on.
func (i *moduleInstance) child(c *module.Call) *moduleInstance {
	if cached := i.children[c.Name]; cached != nil {
		return cached
	}
	callee := &moduleInstance{
		run:           i.run,
		module:        c.Module,
		parent:        i,
		call:          c,
		addressPrefix: i.addressPrefix + "module." + c.Name + ".",

		// The scopes compute concrete values, each under its own assumptions about the inputs.
		fixedInputsScope:  i.fixedInputsScope.Child(c),
		userDefaultsScope: i.userDefaultsScope.Child(c),
	}
	callee.init()
	i.children[c.Name] = callee
	// The callee is also evaluated with each pair of sample input values that the caller is evaluated
	// with.
	for _, p := range i.sampleInputScopes {
		callee.sampleInputScopes = append(callee.sampleInputScopes, p.child(c))
	}
	callee.repetitionTaint, callee.env = i.evalRepetition(c.Repetition)
	// Whether the callee exists depends on its own count or for_each, and on those of all its callers.
	callee.presenceTaint = join(callee.repetitionTaint, i.presenceTaint)
	return callee
}

// evalModuleReference returns the taints of a reference to a module call. For a call without count or
// for_each it evaluates only the named output, as the others may depend on this value.
func (i *moduleInstance) evalModuleReference(t hcl.Traversal) *Value {
	c := i.module.Call(stepName(t, callNameStep))
	switch {
	case c == nil:
		return untainted
	case c.Module == nil: // a remote module
		return i.selectFromOutputs(c, i.remoteOutputs(c), Taint{}, t)
	}
	callee := i.child(c)
	if name := stepName(t, outputNameStep); !c.Repeated() && name != "" {
		return i.applyStepsFrom(callee.output(name), t, outputNameStep+1)
	}
	object := &Value{fields: map[string]*Value{}}
	for _, o := range c.Module.Outputs {
		object.fields[o.Name] = callee.output(o.Name)
	}
	return i.selectFromOutputs(c, object, callee.repetitionTaint, t)
}

// selectFromOutputs applies the rest of the reference t to the outputs of a call, which form a
// collection if it has count or for_each.
func (i *moduleInstance) selectFromOutputs(c *module.Call, object *Value, repetitionTaint Taint, t hcl.Traversal) *Value {
	if c.Repeated() {
		object = &Value{
			ownTaint:   repetitionTaint,
			anyElement: object,
			isList:     c.Count != nil,
			listings:   i.repetitionListings(c.Repetition), // the data sources that decide which instances exist
		}
	}
	return i.applyStepsFrom(object, t, callNameStep+1)
}

// remoteOutputs returns the taint of the outputs of a module whose source is not available. They may
// depend on any of its arguments.
func (i *moduleInstance) remoteOutputs(c *module.Call) *Value {
	if v, ok := i.remoteModuleOutputs[c.Name]; ok {
		if v == nil { // Its evaluation is in progress.
			return i.valueForReferenceCycle(c.Block.Body)
		}
		return v
	}

	i.remoteModuleOutputs[c.Name] = nil
	t, _ := i.evalRepetition(c.Repetition)
	for _, a := range module.SortedAttributes(c.Block.Body) {
		if c.Arguments[a.Name] != nil { // The call sets the variable.
			t = join(t, i.taintsOf(nil, a.Expr).totalTaint())
		}
	}
	i.remoteModuleOutputs[c.Name] = valueWithTaint(t.atMost(Maybe))
	return i.remoteModuleOutputs[c.Name]
}
