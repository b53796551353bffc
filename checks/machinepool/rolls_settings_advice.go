package machinepool

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// noRollSettingsAdvice lists the settings that a scaling group lacks to take new user data without
// replacing its instances, such as launch_template.version = "$Latest". It returns "" if none is
// missing.
func noRollSettingsAdvice(group *flow.Node) string {
	var missing []string
	for _, templateRef := range typeFacts(group).Launches {
		isVersioned := templateRef.Version != "" // An AWS launch configuration is not.
		switch {
		case !isVersioned && len(group.Settings(templateRef.Arguments[0])) > 0 && terraformProviderOf(group) == "aws":
			return `replace the launch configuration with an aws_launch_template, and refer to it with version = "$Latest"`
		case !isVersioned, len(templateRef.Latest) == 0, len(group.Settings(templateRef.Version)) == 0:
			continue // There is no version that an alias such as "$Latest" could replace.
		case group.Meets(provider.Need{Argument: templateRef.Version, In: templateRef.Latest}) != flow.Yes:
			missing = append(missing, templateRef.Version+" = "+strconv.Quote(templateRef.Latest[0]))
		}
	}

	missing = slices.Concat(missing, missingGroupSettings(group), missingProviderFeatures(group))
	if len(missing) == 0 {
		return ""
	}
	return "set " + lists.JoinWithAnd(lists.Distinct(missing)) + ", so that running instances are left alone"
}

// missingGroupSettings returns the assignments that keep a group of this cloud from rolling, for the
// arguments that the group may set to another value.
func missingGroupSettings(group *flow.Node) []string {
	var missing []string
	if cloud := table.CloudOf(group.Resource().Type); cloud != nil {
		for _, argument := range sortedKeys(cloud.SettingsAgainstRolls) {
			value := cloud.SettingsAgainstRolls[argument]
			if group.Meets(provider.Need{Argument: argument, In: []string{value}, Default: value}) != flow.Yes {
				missing = append(missing, argument+" = "+strconv.Quote(value))
			}
		}
	}
	return missing
}

// missingProviderFeatures returns the assignments that turn off the provider's own rollouts, such as
// roll_instances_when_required of azurerm.
func missingProviderFeatures(group *flow.Node) []string {
	var missing []string
	for _, effect := range typeFacts(group).Rolls {
		for _, need := range effect.Needs {
			if need.Feature != "" && group.Meets(need) != flow.No {
				missing = append(missing, "the provider's features."+need.Feature+" = false")
			}
		}
	}
	return missing
}
