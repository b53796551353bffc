package machinepool

import (
	"slices"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// sizeBounds describes what sets the size of a scaling group while autoscaling is off. A group that
// supports autoscaling often ignores changes to its desired count. Only its limits can then make it
// follow var.replicas, so both must be pinned to that value:
//
//	min_size = var.autoscaling.enabled ? var.autoscaling.min : var.replicas
//	max_size = var.autoscaling.enabled ? var.autoscaling.max : var.replicas
//	lifecycle { ignore_changes = [desired_capacity] }
//
// It is the zero value if the limits do not matter, as when Terraform updates the desired count.
type sizeBounds struct {
	countIgnored bool
	limits       fixedLimits
}

// fixedLimits are the minimum and maximum size of a group while autoscaling is off.
type fixedLimits struct {
	// areSet is true if the group or its scaler sets a minimum and a maximum.
	areSet bool
	// pinned says whether both equal var.replicas. No < Maybe < Yes, so min is "and" and max is "or".
	pinned flow.Certainty
	// wrong are the places where a limit is set to a value that certainly differs from var.replicas.
	wrong []flow.Setting
	// ignored are the arguments in ignore_changes.
	ignored []string
}

// lacksRequiredPin reports whether the limits must equal var.replicas, and do not.
func (b sizeBounds) lacksRequiredPin() bool {
	return b.limits.areSet && b.limits.pinned == flow.No
}

func (b sizeBounds) nothingSetsSize() bool { return b.countIgnored && !b.limits.areSet }

// boundsOf analyzes the pool with autoscaling off, and with var.replicas set to sampleSize. No module
// writes that number by chance, so a limit that evaluates to it follows var.replicas.
func (in *Input) boundsOf(pool *flow.Node) sizeBounds {
	view := in.flowAssuming(fixedAtSampleSize)
	group := view.Node(pool.Address())
	if !hasDesiredCount(group) || group.Exists() == flow.No {
		return sizeBounds{}
	}
	desiredCount := typeFacts(group).Size.Argument
	countIgnored := group.Ignores(desiredCount)
	terraformUpdatesCount := !countIgnored && setsNonNullArgument(group, desiredCount)
	if terraformUpdatesCount {
		return sizeBounds{}
	}
	return sizeBounds{countIgnored: countIgnored, limits: in.limitsOfGroupAndScalers(group)}
}

// limitsOfGroupAndScalers combines the limits of a group with those of the autoscaler resources that
// target it. On AWS the group has the limits, and on Azure its azurerm_monitor_autoscale_setting.
func (in *Input) limitsOfGroupAndScalers(group *flow.Node) fixedLimits {
	var all fixedLimits
	for _, n := range in.flowAssuming(fixedAtSampleSize).Nodes() {
		if n != group && !isScalerOf(n, group) {
			continue
		}
		own := in.limitsOfResource(n)
		all.areSet = all.areSet || own.areSet
		all.pinned = max(all.pinned, own.pinned) // One pinned pair of limits is enough.
		all.wrong = append(all.wrong, own.wrong...)
		if len(own.ignored) > 0 {
			all.ignored = own.ignored
		}
	}
	return all
}

func setsNonNullArgument(n *flow.Node, argument string) bool { return !allUnset(n.Settings(argument)) }

func allUnset(settings []flow.Setting) bool {
	return !slices.ContainsFunc(settings, func(s flow.Setting) bool { return !s.Unset })
}

// limitArguments returns the arguments that hold a resource's size limits, or nil. Some types have a
// second pair, which applies if it is set.
func limitArguments(n *flow.Node) *provider.Bounds {
	if typeFacts(n) == nil || typeFacts(n).Bounds == nil {
		return nil
	}
	limits := typeFacts(n).Bounds
	if alternative := limits.Or; alternative != nil && setsNonNullArgument(n, alternative.Max) {
		return alternative
	}
	return limits
}

func (in *Input) limitsOfResource(n *flow.Node) fixedLimits {
	arguments := limitArguments(n)
	if arguments == nil {
		return fixedLimits{}
	}
	low, high := n.Settings(arguments.Min), n.Settings(arguments.Max)
	if len(low) == 0 || len(high) == 0 {
		return fixedLimits{}
	}
	limits := fixedLimits{areSet: true, pinned: flow.Yes, ignored: lists.Filter([]string{arguments.Min, arguments.Max}, n.Ignores)}
	if len(limits.ignored) > 0 {
		limits.pinned = flow.No // Terraform never updates an ignored limit.
	}
	for _, s := range append(low, high...) {
		equal := in.limitEqualsReplicas(n, s)
		if equal == flow.No {
			limits.wrong = append(limits.wrong, s)
		}
		limits.pinned = min(limits.pinned, equal)
	}
	return limits
}

// limitEqualsReplicas returns how certain it is that a limit equals var.replicas while autoscaling is off.
func (in *Input) limitEqualsReplicas(n *flow.Node, s flow.Setting) flow.Certainty {
	if v := valueWithDefaults(s); v.IsWhollyKnown() {
		if size, err := convert.Convert(v, cty.Number); err == nil && size.RawEquals(cty.NumberIntVal(sampleSize)) {
			return flow.Yes
		}
		return flow.No
	}
	if in.limitIsIndependentOfReplicas(n, s) {
		return flow.No
	}
	return flow.Maybe
}

// limitIsIndependentOfReplicas reports whether no reference leads from var.replicas to a limit while autoscaling
// is off. That needs another analysis than the one that evaluated the limit, so it is looked up there.
func (in *Input) limitIsIndependentOfReplicas(n *flow.Node, limit flow.Setting) bool {
	replicasFlow := in.flowOfInputAssuming(contract.Replicas, autoscalingOff)
	resource := replicasFlow.Node(n.Address())
	arguments := limitArguments(n)
	for _, s := range slices.Concat(resource.Settings(arguments.Min), resource.Settings(arguments.Max)) {
		if s.Attribute == limit.Attribute && !mayDependOn(replicasFlow, s.Taint, contract.Replicas) {
			return true
		}
	}
	return false
}

// groupWhileAutoscaled returns the pool's resource as it is while autoscaling is on. It is nil for
// single machines, and for a group that then does not exist or is rejected.
func (in *Input) groupWhileAutoscaled(pool *flow.Node) *flow.Node {
	if !isScalingGroup(pool) || in.Module.Variable(contract.Autoscaling) == nil {
		return nil
	}
	group := in.flowAssuming(autoscalingOn).Node(pool.Address())
	if group.Exists() == flow.No || in.moduleRejects(autoscalingOn, pool) == flow.Yes {
		return nil
	}
	return group
}
