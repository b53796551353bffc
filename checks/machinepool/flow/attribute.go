package flow

import (
	"cmp"
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// attribute returns the taints of an attribute of the resource n: the module's inputs whose change
// would change it, each with a certainty of Yes or Maybe. It adds the attribute to the dependency path
// that findings show.
func (n *Node) attribute(name string) *Value {
	v, started := n.attributes[name]
	switch {
	case v != nil:
		return v
	case started, n.loadingArguments:
		return n.instance.valueForReferenceCycle(n.resource.Block.Body)
	}

	n.attributes[name] = nil // started, but not finished
	// Some attributes also change by themselves, like the id of the most recent aws_ami.
	taints := n.computeAttribute(name).withTaint(n.selfChangeTaint(name))
	value := *taints.withStep(n.instance.recordsDependencyPaths(), func() Step {
		return Step{Text: n.address + "." + name, Range: n.resource.Block.DefRange()}
	})
	onlyReadsOwnResource := n.resource.Mode == module.DataRead && n.resourceReadByDataSource() != nil
	if !onlyReadsOwnResource { // otherwise that resource stays the origin
		value.copiedFrom = []Origin{{n, name}}
	}
	n.attributes[name] = &value
	return &value
}

// computeAttribute returns the taints of the argument that an attribute repeats, or else those of a
// value that the provider computes.
//
// For a resource with input = var.s or user_data = var.s:
//
//	output of terraform_data                repeats the argument input, so s changes it
//	latest_version of aws_launch_template   is computed at each update, so s changes it
//	id of either                            is computed at creation, so s does not change it
func (n *Node) computeAttribute(name string) *Value {
	if n.resource.Mode == module.DataRead {
		return n.dataSourceAttribute(name)
	}

	argument := name
	if n.typeFacts != nil && n.typeFacts.Mirrors[name] != "" {
		argument = n.typeFacts.Mirrors[name]
	}

	writtenValue, isWritten := n.writtenArguments().fields[argument]
	isNonNull := n.hasValue(argument)
	if !isWritten {
		return valueWithTaint(n.computedAttributeTaint(name))
	}
	if isNonNull == Yes {
		return n.mirroredArgument(argument, writtenValue)
	}

	// The argument may be null, as with `name = var.name` and a default of null. The provider then computes
	// the attribute. But a user can set the variable, so both sources count.
	computed := valueWithTaint(n.computedAttributeTaint(name))
	if isNonNull == Maybe {
		computed = computed.atMost(Maybe)
	}
	return union(computed, n.mirroredArgument(argument, writtenValue).atMost(Maybe))
}

// computedAttributeTaint returns the taint of an attribute that the provider fills in. It changes when
// the resource is replaced. typeFacts, our table of resource types, says whether an update in place
// changes it too. For a type that the table lacks, any update may.
func (n *Node) computedAttributeTaint(name string) Taint {
	t := n.Replacement()
	if n.typeFacts == nil {
		return join(t, n.updateTaint().atMost(Maybe))
	}
	for _, rule := range n.typeFacts.Updates {
		if slices.Contains(rule.Attributes, name) {
			causesUpdate := n.updateTaintExcept(rule.Except)
			ruleApplies := min(n.factsCertainty, MeetsAll(rule.Needs, n.Meets))
			t = join(t, causesUpdate.atMost(ruleApplies))
		}
	}
	return t
}

// mirroredArgument returns the taints of an attribute that repeats an argument. An argument in
// ignore_changes keeps its value until the resource is replaced. So the output of this terraform_data
// follows var.s only because of the second line:
//
//	input            = var.s
//	triggers_replace = var.s
//	lifecycle { ignore_changes = [input] }
func (n *Node) mirroredArgument(name string, written *Value) *Value {
	effective := cmp.Or(n.effectiveArguments().fields[name], untainted) // without the parts in ignore_changes
	if effective == written {                                           // Nothing is ignored.
		return written
	}
	return effective.withTaint(intersect(n.Replacement(), written.totalTaint()))
}

// hasValue returns how certain it is that a written argument is not null. A nested block always has a
// value.
func (n *Node) hasValue(argument string) Certainty {
	sites := n.argumentSites(argument) // the places that assign it
	switch {
	case len(sites) != 1:
		return Yes
	case sites[0].isUnset():
		return No
	case !sites[0].likelyValue().IsKnown() && sites[0].instance.canBeNull(sites[0].expr):
		return Maybe
	}
	return Yes
}

// canBeNull reports whether x is null for some outcome of its conditions, assuming the defaults of user
// variables. findCase tries the combinations of outcomes.
func (i *moduleInstance) canBeNull(x hclsyntax.Expression) bool {
	_, null := findCase(func(q *caseEvaluator) bool {
		q.assumeDefaults = true
		return q.isNull(i, x)
	})
	return null == Yes
}
