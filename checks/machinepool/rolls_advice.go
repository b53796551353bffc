package machinepool

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// inPlaceAdvice says how to keep a change of an input from rolling the pool. r.Path is the chain of
// references from the input to the rollout, and Row holds the built-in facts about a resource type.
//
// If the input does not belong in the argument that it reaches, the advice is to remove it. In the user
// data it does belong, so the advice is to keep new user data from starting a rollout.
func (in *Input) inPlaceAdvice(pool *flow.Node, r flow.Roll, input string) string {
	isUserDataInput := input == contract.BootstrapData || input == contract.NodeLabels
	if isManagedNodePool(pool) && isUserDataInput {
		if input == contract.NodeLabels {
			return "use var.node_labels only in the " + typeFacts(pool).Service.NodeLabels + " argument, which the managed Kubernetes service updates without replacing nodes"
		}
		return "remove var.bootstrap_data from the user data, because the managed Kubernetes service joins the nodes itself; if the nodes need the data, " +
			"store it in a bucket and fetch it with a script that never changes"
	}

	// The input may belong where it is, as in a stored object. The fault is that a data source waits for it.
	for _, step := range r.Path {
		if dataSource, found := strings.CutSuffix(step.Text, " (depends_on)"); found {
			return "remove the entry of depends_on that makes " + dataSource + " wait for a change of var." + input +
				", so that Terraform knows the result of that data source during the plan"
		}
	}

	resource, argument := in.firstArgument(r.Path)
	if resource == nil {
		return "do not use var." + input + " in any argument or trigger that replaces " + pool.Address()
	}
	keepOut := "do not use var." + input + " in the argument " + argument + " of " + resource.Address()
	if isKnownType(resource) && !isUserDataArgument(resource, argument) && !rollsByTemplateVersion(pool, r) {
		return keepOut
	}

	switch {
	case resource == pool && !isScalingGroup(pool):
		return "add " + argument + " to ignore_changes of " + pool.Address() + ", so that running machines keep their old value and only new machines get the current one"
	case r.Cause != flow.Rolled: // The group itself is replaced.
		return "make sure that a change of " + resource.Address() + " does not replace " + pool.Address() +
			", for example by listing only a trigger for var.kubernetes_version in replace_triggered_by"
	}
	return cmp.Or(noRollSettingsAdvice(pool), keepOut)
}

// firstArgument returns the first argument of a managed resource in a chain of references.
func (in *Input) firstArgument(path []flow.Step) (resource *flow.Node, argument string) {
	for _, step := range path {
		for _, n := range in.managedResources() {
			if argument, found := strings.CutPrefix(step.Text, n.Address()+"."); found {
				return n, argument
			}
		}
	}
	return nil, ""
}

func isUserDataArgument(n *flow.Node, argument string) bool {
	return slices.ContainsFunc(typeFacts(n).Payloads, func(p provider.Payload) bool { return strings.HasPrefix(p.Argument, argument) })
}

// rollsByTemplateVersion reports whether the group rolls because it refers to its launch template's
// newest version by number.
func rollsByTemplateVersion(pool *flow.Node, r flow.Roll) bool {
	for _, launchRef := range typeFacts(pool).Launches {
		if launchRef.Version != "" && slices.ContainsFunc(r.Path, func(s flow.Step) bool { return s.Text == pool.Address()+"."+launchRef.Version }) {
			return true
		}
	}
	return false
}

// noRollSettingsAdvice lists the settings that a group needs so that new user data does not roll its
// instances, or returns "".
func noRollSettingsAdvice(group *flow.Node) string {
	var missing []string
	for _, launchRef := range typeFacts(group).Launches {
		switch {
		case launchRef.Version == "" && len(group.Settings(launchRef.Arguments[0])) > 0 && terraformProviderOf(group) == "aws":
			return `replace the launch configuration with an aws_launch_template, and refer to it with version = "$Latest"`
		case launchRef.Version == "", len(launchRef.Latest) == 0, len(group.Settings(launchRef.Version)) == 0:
			continue // There is no version that an alias such as "$Latest" could replace.
		case group.Meets(provider.Need{Argument: launchRef.Version, In: launchRef.Latest}) != flow.Yes:
			missing = append(missing, launchRef.Version+" = "+strconv.Quote(launchRef.Latest[0]))
		}
	}

	missing = slices.Concat(missing, missingGroupSettings(group), missingProviderFeatures(group))
	if len(missing) == 0 {
		return ""
	}
	return "set " + joinWithAnd(lists.Distinct(missing)) + ", so that running instances are left alone"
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
