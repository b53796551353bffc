package planned

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/ternary"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// updateRollsInstances returns how certain it is that an in-place update of a scaling group rolls its
// instances, and by which mechanism. For an Auto Scaling group, a plan shows only that
// launch_template.version changes. The built-in facts about the type add that this starts an "instance
// refresh" if the group has an instance_refresh block.
//
// Certainties are ordered No < Maybe < Yes, so min means "and" and max means "or".
func (e *evaluation) updateRollsInstances(r *Resource, typeFacts *provider.Row, providerFacts *provider.File) (certainty flow.Certainty, mechanism string) {
	for _, effect := range typeFacts.Rolls {
		extraArguments := scalarStrings(valuesAt(valueAfter(r.change.Change), effect.Listed)) // such as instance_refresh.triggers
		triggered := e.changesAnyArgument(r, slices.Concat(effect.Arguments, extraArguments))
		enabled := e.meetsAllConditions(r, effect.Needs, providerFacts)
		disruptive := ternary.Not(e.updatesLive(r, effect, providerFacts))
		rolls := min(triggered, enabled, disruptive)
		if effect.Unverified || typeFacts.Unverified {
			rolls = min(rolls, flow.Maybe)
		}
		if rolls > certainty {
			certainty, mechanism = rolls, effect.Name
		}
	}
	return certainty, mechanism
}

// updatesLive returns how certain it is that instances adopt a new launch template without a restart.
// Google Cloud does that if the update policy has minimal_action = "REFRESH", and the templates differ
// only in arguments such as metadata.
func (e *evaluation) updatesLive(r *Resource, effect provider.Effect, providerFacts *provider.File) flow.Certainty {
	if effect.Spares == nil || len(effect.Spares.Live) == 0 {
		return flow.No
	}
	requiredPolicy, adoptableArguments := effect.Spares.Live, effect.Spares.Arguments
	live := flow.Maybe // until the plan shows how the templates differ
	for _, launch := range e.resources {
		typeFacts, launchProvider := e.Table.Resource(launch.Type)
		isTemplateOfSameProvider := typeFacts != nil && launchProvider == providerFacts && typeFacts.Kind == provider.Launch
		if !isTemplateOfSameProvider || len(launch.ReplacePaths) == 0 {
			continue
		}
		if slices.ContainsFunc(launch.ReplacePaths, func(path string) bool { return !overlapsAny(path, adoptableArguments) }) {
			return flow.No
		}
		live = flow.Yes
	}
	return min(live, e.meetsAllConditions(r, requiredPolicy, providerFacts))
}

// changesAnyArgument returns how certain it is that the plan changes one of the arguments.
func (e *evaluation) changesAnyArgument(r *Resource, arguments []string) flow.Certainty {
	out := flow.No
	for _, path := range r.Changes {
		for _, argument := range arguments {
			switch {
			case path == argument || strings.HasPrefix(path, argument+"."):
				out = max(out, e.changeCertainty(r, path))
			case strings.HasPrefix(argument, path+"."):
				out = max(out, flow.Maybe) // The plan shows only that the enclosing block changes.
			}
		}
	}
	return out
}

// meetsAllConditions returns how certain it is that r meets all the conditions of an effect.
func (e *evaluation) meetsAllConditions(r *Resource, needs []provider.Need, providerFacts *provider.File) flow.Certainty {
	out := flow.Yes
	for _, need := range needs {
		c := e.meetsCondition(r, need, providerFacts)
		if c == flow.No && need.Unknown { // The effect is not known to be absent without it.
			c = flow.Maybe
		}
		out = min(out, c)
	}
	return out
}

// meetsCondition checks one of five kinds of condition: a range of major versions of the provider, a
// block that must be present, one that must be absent, a flag in the provider's features, or an
// argument's value.
func (e *evaluation) meetsCondition(r *Resource, need provider.Need, providerFacts *provider.File) flow.Certainty {
	switch {
	case need.Since != 0, need.Until != 0:
		_, constraint := e.providerSettings(r, "")
		all, some := providerFacts.Release(constraint).Within(need.Since, need.Until)
		return certaintyOf(all, some)
	case need.Block != "":
		return certaintyOf(len(valuesAt(valueAfter(r.change.Change), need.Block)) > 0, false)
	case need.Without != "":
		return certaintyOf(len(valuesAt(valueAfter(r.change.Change), need.Without)) == 0, false)
	case need.Feature != "":
		found, _ := e.providerSettings(r, "features."+need.Feature)
		return matchesAny(found, []string{"true"}, need.Default)
	}
	return matchesAny(valuesAt(valueAfter(r.change.Change), need.Argument), need.In, need.Default)
}

func certaintyOf(certain, possible bool) flow.Certainty {
	switch {
	case certain:
		return flow.Yes
	case possible:
		return flow.Maybe
	}
	return flow.No
}

// matchesAny returns how certain it is that a found value is in want. If none was found, defaultValue
// is compared instead.
func matchesAny(found []any, want []string, defaultValue string) flow.Certainty {
	switch {
	case len(found) == 0 && defaultValue == "", slices.Contains(found, any(unknownValue{})):
		return flow.Maybe
	case len(found) == 0:
		return certaintyOf(slices.Contains(want, defaultValue), false)
	}
	return certaintyOf(slices.ContainsFunc(scalarStrings(found), func(s string) bool { return slices.Contains(want, s) }), false)
}
