package machinepool

import (
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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
	// pinned is how certain it is that both equal var.replicas.
	pinned flow.Certainty
	// wrong are the settings that certainly differ from var.replicas.
	wrong []flow.Setting
	// ignored are the arguments in ignore_changes.
	ignored []string
}

// lacksRequiredPin reports whether the limits must equal var.replicas, and do not.
func (b sizeBounds) lacksRequiredPin() bool {
	return b.limits.areSet && b.limits.pinned == flow.No
}

// boundsOf analyzes the pool with autoscaling off and with var.replicas set to sampleSize.
func (in *Input) boundsOf(pool *flow.Node) sizeBounds {
	view := in.dataFlow().In(fixedSampleSizeMode)
	group := view.Node(pool.Address())
	if !hasDesiredCount(group) || group.Exists() == flow.No {
		return sizeBounds{}
	}
	desiredCount := group.Row().Size.Argument
	countIgnored := group.Ignores(desiredCount)
	if !countIgnored && !allUnset(group.Settings(desiredCount)) {
		return sizeBounds{}
	}
	return sizeBounds{countIgnored: countIgnored, limits: in.limitsOfGroupAndScalers(group)}
}

func (in *Input) limitsOfGroupAndScalers(group *flow.Node) fixedLimits {
	var all fixedLimits
	for _, n := range in.dataFlow().In(fixedSampleSizeMode).Nodes() {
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

func allUnset(settings []flow.Setting) bool {
	return !slices.ContainsFunc(settings, func(s flow.Setting) bool { return !s.Unset })
}

// boundArguments returns the arguments that hold a resource's size limits, or nil. Some types have a
// second pair (Or), which applies if it is set.
func boundArguments(n *flow.Node) *provider.Bounds {
	if n.Row() == nil || n.Row().Bounds == nil {
		return nil
	}
	limits := n.Row().Bounds
	if limits.Or != nil && !allUnset(n.Settings(limits.Or.Max)) {
		return limits.Or
	}
	return limits
}

func (in *Input) limitsOfResource(n *flow.Node) fixedLimits {
	arguments := boundArguments(n)
	if arguments == nil {
		return fixedLimits{}
	}
	low, high := n.Settings(arguments.Min), n.Settings(arguments.Max)
	if len(low) == 0 || len(high) == 0 {
		return fixedLimits{}
	}
	limits := fixedLimits{areSet: true, pinned: flow.Yes, ignored: lists.Filter([]string{arguments.Min, arguments.Max}, n.Ignores)}
	if len(limits.ignored) > 0 {
		limits.pinned = flow.No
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
	v := s.Value
	if !v.IsWhollyKnown() {
		v = s.Usual // the value with the defaults of user variables
	}
	if v.IsWhollyKnown() {
		if size, err := convert.Convert(v, cty.Number); err == nil && size.RawEquals(cty.NumberIntVal(sampleSize)) {
			return flow.Yes
		}
		return flow.No
	}
	// The value is unknown. It can equal var.replicas only if it depends on that input, so look the
	// setting up in the analysis that tracks var.replicas with autoscaling off.
	view := in.dataFlow().OfIn(contract.Replicas, fixedSizeMode)
	inView := view.Node(n.Address())
	limits := boundArguments(n)
	for _, other := range slices.Concat(inView.Settings(limits.Min), inView.Settings(limits.Max)) {
		if other.Attribute == s.Attribute && !mayDependOn(view, other.Taint, contract.Replicas) {
			return flow.No
		}
	}
	return flow.Maybe
}

func (in *Input) boundsFinding(pool *flow.Node, limits fixedLimits) model.Finding {
	at := pool.Resource().Block.DefRange()
	problem := "are listed in ignore_changes"
	if len(limits.wrong) > 0 {
		at = limits.wrong[0].Attribute.NameRange
		problem = "do not equal var.replicas"
	}
	f := newFinding(at, pool.Address(),
		"while autoscaling is off, the minimum and maximum size of %s %s, and Terraform does not update the group's desired number of instances. "+
			"The pool therefore does not follow spec.replicas of the MachinePool", pool.Address(), problem)
	return withFix(f, limits.advice(), lists.FlatMap(limits.wrong, in.pinEdits))
}

func (limits fixedLimits) advice() string {
	var steps []string
	if len(limits.ignored) > 0 {
		steps = append(steps, "take "+joinWithAnd(limits.ignored)+" out of ignore_changes")
	}
	if len(limits.wrong) > 0 {
		names := lists.Map(limits.wrong, func(s flow.Setting) string { return s.Attribute.Name })
		steps = append(steps, "set "+joinWithAnd(lists.Distinct(names))+" to var.replicas while autoscaling is off")
	}
	return strings.Join(steps, ", and ")
}

// switchableAutoscalingAdvice says how a group without limits can follow var.replicas while autoscaling
// is off, and a scaler while it is on.
func switchableAutoscalingAdvice(group *flow.Node) string {
	size := group.Row().Size
	switch {
	case size.Computed:
		return "set " + size.Argument + " = var.autoscaling.enabled ? null : var.replicas, using the same condition that creates the autoscaler, and keep " + size.Argument + " out of ignore_changes"
	case group.File().Provider == "azurerm":
		return "create an azurerm_monitor_autoscale_setting even while autoscaling is off, with its minimum, maximum and default set to " +
			"var.replicas in that case. That resource then sets the size, so the argument " + size.Argument + " belongs in ignore_changes"
	}
	return "declare one scaling group for a fixed size and another for autoscaling, let var.autoscaling.enabled decide which one is created, " +
		"and list " + size.Argument + " in ignore_changes only for the autoscaled group"
}

// pinEdits makes a limit in the root module that is var.autoscaling.min or max fall back to
// var.replicas.
func (in *Input) pinEdits(s flow.Setting) []model.Edit {
	if s.Expr == nil || !s.Root {
		return nil
	}
	file := in.fileOf(s.Attribute.NameRange)
	if file == nil || file.JSON {
		return nil
	}
	text := string(s.Expr.Range().SliceBytes(file.Source))
	if text != "var.autoscaling.min" && text != "var.autoscaling.max" {
		return nil
	}
	return []model.Edit{fix.Replace(s.Expr.Range(), "var.autoscaling.enabled ? "+text+" : var.replicas")}
}

func (b sizeBounds) nothingSetsSize() bool { return b.countIgnored && !b.limits.areSet }

func hasDesiredCount(n *flow.Node) bool { return isScalingGroup(n) && n.Row().Size != nil }

func isScalerOf(n, group *flow.Node) bool {
	return n.Kind() == provider.Scaler && n.Targets(group) != flow.No
}

// groupWhileAutoscaled returns the pool's resource as it is while autoscaling is on. It is nil for
// single machines, and for a group that then does not exist or is rejected.
func (in *Input) groupWhileAutoscaled(pool *flow.Node) *flow.Node {
	if !isScalingGroup(pool) || in.Module.Variable(contract.Autoscaling) == nil {
		return nil
	}
	group := in.dataFlow().In(autoscaledMode).Node(pool.Address())
	if group.Exists() == flow.No || in.rejectsMode(autoscaledMode, pool) == flow.Yes {
		return nil
	}
	return group
}
