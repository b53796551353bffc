package flow

import (
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Replacement returns the taint of the resource's replacement: the inputs whose change replaces it.
func (n *Node) Replacement() Taint {
	if n.cachedReplacement != nil {
		return *n.cachedReplacement
	}
	// Cache each intermediate result, as a reference cycle may lead back here.
	n.cachedReplacement = &Taint{}
	t := n.replacementByArguments().withStep(func() Step { return Step{Text: n.address + " is replaced", Range: n.resource.Block.DefRange()} })
	n.cachedReplacement = &t
	for _, trigger := range n.resource.Lifecycle.ReplaceTriggeredBy {
		t = join(t, n.replaceTriggerTaint(trigger))
		n.cachedReplacement = &t
	}
	return t
}

// replacementByArguments returns the inputs of the arguments that the provider cannot update in place.
func (n *Node) replacementByArguments() Taint {
	if n.typeFacts == nil { // For an unknown type, that may be any argument.
		return n.effectiveArguments().totalTaint().atMost(Maybe)
	}
	var t Taint
	for _, e := range n.typeFacts.Replaces {
		t = join(t, n.effectTaint(e).atMost(n.factsCertainty))
	}
	for _, path := range n.typeFacts.MayReplace {
		t = join(t, n.Argument(path).atMost(Maybe))
	}
	return t
}

func (n *Node) replaceTriggerTaint(expr hclsyntax.Expression) Taint {
	v := n.instance.taintsOf(n.iteratorEnv(), expr)
	return triggerTaint(v).withStep(func() Step {
		return Step{Text: n.address + " is replaced (replace_triggered_by)", Range: expr.Range()}
	})
}

// triggerTaint returns the inputs that set off an entry of replace_triggered_by with the value v. A
// resource does so when one of its instances is updated or replaced, but not when one is added or removed.
func triggerTaint(v *Value) Taint {
	resources := v.resources
	if len(resources) == 0 && v.anyElement != nil { // a resource with count or for_each
		resources = v.anyElement.resources
	}
	if len(resources) != 1 { // The entry names an attribute, and fires when that changes.
		return v.totalTaint()
	}
	return resources[0].instanceChangeTaint()
}

// effectTaint returns the inputs that cause an effect of the resource's type. For example, an Auto
// Scaling group starts an instance refresh if it has an instance_refresh block (e.Needs), and either
// its launch template changes (e.Arguments) or an argument that instance_refresh.triggers names
// (e.Listed).
func (n *Node) effectTaint(e provider.Effect) Taint {
	enabled := MeetsAll(e.Needs, n.Meets)
	if enabled == No {
		return Taint{}
	}
	if e.Unverified {
		enabled = Maybe
	}
	var t Taint
	extraArguments, complete := n.stringList(e.Listed)
	for _, path := range slices.Concat(e.Arguments, extraArguments) {
		t = join(t, join(n.versionAliasTaint(path), n.Argument(path)))
	}
	if !complete { // The list may name any argument.
		t = join(t, n.updateTaint().atMost(Maybe))
	}
	return t.atMost(enabled)
}

// updateTaint returns the inputs that update the resource in place.
func (n *Node) updateTaint() Taint { return n.updateTaintExcept(nil) }

// updateTaintExcept is like updateTaint, but disregards some arguments.
func (n *Node) updateTaintExcept(except []string) Taint {
	if len(except) == 0 && n.cachedUpdate != nil {
		return *n.cachedUpdate
	}
	var t Taint
	for _, name := range slices.Sorted(maps.Keys(n.effectiveArguments().fields)) {
		if !slices.Contains(except, name) {
			t = joinDeterministically(t, n.effectiveArguments().fields[name].totalTaint())
		}
	}
	t = join(t, n.effectiveArguments().ownTaint)
	if len(except) == 0 {
		n.cachedUpdate = &t
	}
	return t
}

// anyChangeTaint returns the inputs that update, replace, create or remove the resource within one
// instance of its module.
func (n *Node) anyChangeTaint() Taint {
	if n.resource.Mode == module.DataRead {
		return n.instanceChangeTaint()
	}
	return join(n.instanceChangeTaint(), n.presenceInModule())
}

// instanceChangeTaint returns the inputs that update or replace an existing instance of the resource.
func (n *Node) instanceChangeTaint() Taint {
	if n.loadingArguments || n.computingChanges {
		return n.instance.valueForReferenceCycle(n.resource.Block.Body).ownTaint
	}
	n.computingChanges = true
	defer func() { n.computingChanges = false }()
	if n.resource.Mode == module.DataRead {
		return n.dataSourceTaint()
	}
	return join(n.updateTaint(), n.Replacement())
}
