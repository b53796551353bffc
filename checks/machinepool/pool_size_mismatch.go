package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func poolSizeMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/size-mismatch", Severity: model.Warning,
			Title: "The pool gets a different size than var.replicas or var.autoscaling specifies",
			Why: "The Cluster API Terraform provider (CAPTF) passes the size of a MachinePool to the module in var.replicas, and its autoscaling " +
				"limits in var.autoscaling. While autoscaling is off, the pool must have exactly var.replicas instances, so an autoscaler " +
				"that stays enabled needs that number as both of its limits. While autoscaling is on, " +
				"the pool's limits must be those in var.autoscaling. If the module rounds, caps or adds to these numbers, the pool runs a different " +
				"number of Nodes than the MachinePool specifies.",
			Fix: "Pass var.replicas, var.autoscaling.min and var.autoscaling.max to the scaling group unchanged. If the cloud does not support a " +
				"value, reject that value with a precondition instead of adjusting it.",
			Source: "CAPTF MachinePool role, replicas (input) and autoscaling (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("? var.autoscaling.min :", "? max(1, var.autoscaling.min) :")},
		},
		Check: withNoteIfUncheckable(sizeAspect, reportFirstViolation(checkMachineCount, checkFixedSize, checkFixedLimits, checkAutoscaledLimits, checkScheduledSize)),
	}
}

const (
	fixedSizeAdvice      = "set %s to exactly var.replicas while autoscaling is off"
	machineCountAdvice   = "create exactly var.replicas machines in total"
	autoscaledSizeAdvice = "set %s to exactly %s while autoscaling is on"
)

// checkMachineCount finds a number of single machines other than var.replicas while autoscaling is off.
// Like the checks below, it is called for each scenario: an evaluation of the module with sample inputs,
// such as 0, 1, 3 or 12 replicas.
func checkMachineCount(in *Input, s *scenario) *violation {
	count, known := in.machineCount(s)
	if !known || s.size.autoscaled || count == s.replicas() {
		return nil
	}
	if s.topic == noDomainsTopic && in.poolEmptiedBy(s) != nil {
		return nil // The cause is an empty list of failure domains, which pool/domains-empty reports.
	}

	_, machines := in.activeGroupsAndMachines(s)
	if len(machines) == 0 {
		machines = in.nodeMachines() // Every count is 0, so name all declared resources.
	}
	first := machines[0]
	setting := in.machineCountSetting(first, count)
	if len(machines) > 1 {
		setting.name = machineCountName
	}

	v := newViolation(setting.at, first.Address(), "%s of %s is %d instead of %d",
		setting.name, lists.JoinWithAnd(lists.Map(machines, (*flow.Node).Address)), count, s.replicas())
	isInRepeatedModule := len(in.callRepetitions(first)) > 0
	onlyCountDecides := len(in.nodeMachines()) == 1 && first.Resource().Count != nil && !isInRepeatedModule
	if onlyCountDecides {
		return v.withAdvice(fixedSizeAdvice, setting.name)
	}
	return v.withAdvice(machineCountAdvice)
}

// checkFixedSize finds a size of a scaling group other than var.replicas while autoscaling is off.
func checkFixedSize(in *Input, s *scenario) *violation {
	pool := in.poolResourceWithTotalSize(s)
	hasOneGroupResource := pool != nil && isScalingGroup(pool)
	if s.size.autoscaled || !hasOneGroupResource {
		return nil
	}

	sizes := sumSizes(sizeSettings(s.instancesOf(pool), desiredArgument))
	// A lower minimum matters only to a scaler, which checkFixedLimits examines.
	if least, known := in.smallestSize(s, pool); known && least.size > s.replicas() {
		sizes = append(sizes, least)
	}
	for _, setting := range sizes {
		if setting.size != s.replicas() {
			return newViolation(setting.at, pool.Address(), "%s of %s is %d instead of %d", setting.name, pool.Address(), setting.size, s.replicas()).
				withAdvice(fixedSizeAdvice, setting.name)
		}
	}
	return nil
}

// checkFixedLimits finds a maximum below var.replicas while autoscaling is off. If a scaler stays
// enabled, it finds any limit that lets the scaler resize the pool.
func checkFixedLimits(in *Input, s *scenario) *violation {
	pool := in.poolResourceWithTotalSize(s)
	if s.size.autoscaled || pool == nil {
		return nil
	}
	if !s.hasExactlyOneGroup() {
		return nil // the limits of each group are for only a part of the pool
	}
	if s.replicas() == 0 {
		return nil // several clouds need a maximum of 1
	}

	resources := in.groupAndEnabledScalers(s, pool)
	hasScaler := slices.ContainsFunc(s.Resources(), func(r *trial.Resource) bool {
		return r.TypeFacts.Kind == provider.Scaler && slices.Contains(resources, r)
	})
	minimums := sizeSettings(resources, minArgument)
	maximums := sizeSettings(resources, maxArgument)
	isBelow := func(limit sizeSetting) bool { return limit.size < s.replicas() }
	isAbove := func(limit sizeSetting) bool { return limit.size > s.replicas() }

	lowMaximums := lists.Filter(maximums, isBelow)
	if !hasScaler {
		return fixedLimitsViolation(pool, lowMaximums, lowMaximums)
	}

	wrong := slices.Concat(lowMaximums, lists.Filter(maximums, isAbove))
	if !slices.ContainsFunc(resources, onlyScalesOut) { // One of them may scale in.
		wrong = append(wrong, lists.Filter(minimums, isBelow)...)
	}
	// Correcting only one limit would leave the scaler free in the other direction.
	return fixedLimitsViolation(pool, wrong, slices.Concat(minimums, maximums))
}

// fixedLimitsViolation reports the first wrong limit, if any, and advises setting toSet to var.replicas.
func fixedLimitsViolation(pool *flow.Node, wrong, toSet []sizeSetting) *violation {
	if len(wrong) == 0 {
		return nil
	}

	first := wrong[0]
	names := lists.Distinct(lists.Map(toSet, func(limit sizeSetting) string { return limit.name }))
	return newViolation(first.at, pool.Address(), "%s is %d although autoscaling is off, so the pool's size can differ from var.replicas", first.name, first.size).
		withAdvice(fixedSizeAdvice, lists.JoinWithAnd(names))
}

// onlyScalesOut reports whether a resource is a Google Cloud autoscaler that never removes instances.
func onlyScalesOut(r *trial.Resource) bool {
	return slices.ContainsFunc(r.Find("autoscaling_policy.mode"), func(a trial.Argument) bool {
		return slices.Contains([]string{"ONLY_SCALE_OUT", "ONLY_UP"}, trial.KnownText(a.Value))
	})
}

// checkAutoscaledLimits finds limits that differ from var.autoscaling while autoscaling is on. For
// example, max(1, var.autoscaling.min) shows in a scenario whose range begins at 0.
func checkAutoscaledLimits(in *Input, s *scenario) *violation {
	pool := in.poolResourceWithTotalSize(s)
	low, high := s.size.low, s.size.high
	if !s.size.autoscaled || pool == nil {
		return nil
	}
	if high == 0 {
		return nil // several clouds need a maximum of 1
	}

	resources := in.groupAndEnabledScalers(s, pool)
	minimums := sizeSettings(resources, minArgument)
	maximums := sizeSettings(resources, maxArgument)
	if len(minimums) == 0 || len(maximums) == 0 {
		return nil
	}
	// There are several groups, which share the range.
	if !s.hasExactlyOneGroup() {
		minimums = sumSizes(minimums)
		maximums = sumSizes(maximums)
	}

	// A scaler may also have narrower profiles, such as for nights.
	if least := slices.MinFunc(minimums, bySize); least.size != low {
		return newViolation(least.at, pool.Address(), "%s is %d instead of %d", least.name, least.size, low).
			withAdvice(autoscaledSizeAdvice, least.name, "var.autoscaling.min")
	}
	if most := slices.MaxFunc(maximums, bySize); most.size != high {
		return newViolation(most.at, pool.Address(), "%s is %d instead of %d", most.name, most.size, high).
			withAdvice(autoscaledSizeAdvice, most.name, "var.autoscaling.max")
	}
	for _, setting := range sumSizes(sizeSettings(s.instancesOf(pool), desiredArgument)) {
		if setting.size < low || setting.size > high {
			return newViolation(setting.at, pool.Address(), "%s is %d, which is outside the autoscaling range", setting.name, setting.size).
				withAdvice(autoscaledSizeAdvice, setting.name, "var.replicas")
		}
	}
	return nil
}

// checkScheduledSize finds a scheduled action that sets limits outside the requested range.
func checkScheduledSize(_ *Input, s *scenario) *violation {
	const leftAsItIs = -1

	low, high := s.size.low, s.size.high
	for _, r := range s.Resources() {
		if r.Declared.Type != "aws_autoscaling_schedule" || !s.hasExactlyOneGroup() {
			continue
		}
		for _, a := range r.Find("min_size", "max_size") {
			n, known := trial.AsInt(a.Value)
			if !known || n == leftAsItIs {
				continue
			}
			if n < low || n > high {
				return newViolation(a.At, r.Address, "%s sets %s to %d, so the schedule lets the pool leave the size that the MachinePool specifies", r.Address, a.Path, n).
					withAdvice("set %s to -1, so that the schedule does not change this limit of the scaling group", a.Path)
			}
		}
	}
	return nil
}
