package planned

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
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
		// An argument such as instance_refresh.triggers can list further arguments that start the rollout.
		extraArguments := scalarStrings(plannedValuesAt(r, effect.Listed))
		triggered := e.changesAnyArgument(r, slices.Concat(effect.Arguments, extraArguments))
		enabled := e.meetsAllConditions(r, effect.Needs, providerFacts)
		disruptive := flow.Not(e.updatesWithoutRestart(r, effect, providerFacts))
		rolls := min(triggered, enabled, disruptive)
		if effect.Unverified || typeFacts.Unverified { // The provider's source does not confirm the fact.
			rolls = min(rolls, flow.Maybe)
		}
		if rolls > certainty {
			certainty, mechanism = rolls, effect.Name
		}
	}
	return certainty, mechanism
}

// updatesWithoutRestart returns how certain it is that instances adopt a new launch template without a restart.
// Google Cloud does that if the update policy has minimal_action = "REFRESH", and the templates differ
// only in arguments such as metadata.
func (e *evaluation) updatesWithoutRestart(r *Resource, effect provider.Effect, providerFacts *provider.File) flow.Certainty {
	exception := effect.Spares // the changes for which the cloud keeps its instances
	if exception == nil || len(exception.Live) == 0 {
		return flow.No
	}
	requiredPolicy, adoptableArguments := exception.Live, exception.Arguments
	adoptable := flow.Maybe // until the plan shows how the templates differ
	for _, launch := range e.resources {
		typeFacts, launchProvider := e.Table.Resource(launch.Type)
		isTemplateOfSameProvider := typeFacts != nil && launchProvider == providerFacts && typeFacts.Kind == provider.Launch
		if !isTemplateOfSameProvider || len(launch.ReplacePaths) == 0 {
			continue
		}
		if slices.ContainsFunc(launch.ReplacePaths, func(path string) bool { return !overlapsAny(path, adoptableArguments) }) {
			return flow.No
		}
		adoptable = flow.Yes
	}
	return min(adoptable, e.meetsAllConditions(r, requiredPolicy, providerFacts))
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
	return flow.MeetsAll(needs, func(need provider.Need) flow.Certainty { return e.meetsCondition(r, need, providerFacts) })
}

// meetsCondition checks one of five kinds of condition: a range of major versions of the provider, a
// block that must be present, one that must be absent, a flag in the provider's features, or an
// argument's value.
func (e *evaluation) meetsCondition(r *Resource, need provider.Need, providerFacts *provider.File) flow.Certainty {
	switch {
	case need.Since != 0, need.Until != 0:
		return e.providerVersionIsInRange(r, need, providerFacts)
	case need.Block != "":
		return yesIf(len(plannedValuesAt(r, need.Block)) > 0)
	case need.Without != "":
		return yesIf(len(plannedValuesAt(r, need.Without)) == 0)
	case need.Feature != "":
		found, _ := e.providerSettings(r, "features."+need.Feature)
		return matchesAny(found, []string{"true"}, need.Default)
	}
	return matchesAny(plannedValuesAt(r, need.Argument), need.In, need.Default)
}

// providerVersionIsInRange judges by the module's version constraint, which may allow several major versions.
func (e *evaluation) providerVersionIsInRange(r *Resource, need provider.Need, providerFacts *provider.File) flow.Certainty {
	const noSetting = ""
	_, constraint := e.providerSettings(r, noSetting)
	switch all, some := providerFacts.Release(constraint).Within(need.Since, need.Until); {
	case all:
		return flow.Yes
	case some:
		return flow.Maybe
	}
	return flow.No
}

func plannedValuesAt(r *Resource, path string) []any {
	return valuesAt(valueAfter(r.change.Change), path)
}

func yesIf(condition bool) flow.Certainty {
	if condition {
		return flow.Yes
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
		return yesIf(slices.Contains(want, defaultValue))
	}
	return yesIf(slices.ContainsFunc(scalarStrings(found), func(s string) bool { return slices.Contains(want, s) }))
}
