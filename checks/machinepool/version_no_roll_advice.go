package machinepool

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// upgradeAdvice says how to make a new Kubernetes version replace the instances of a pool, which depends
// on its resource type:
//
//	managed node pool (EKS, GKE, AKS)     set its version argument
//	group that rolls out new templates    enable rollouts, and change the template with the version
//	other group with a unique name        put the version into the name, which replaces the group
//	anything else                         use replace_triggered_by
func (in *Input) upgradeAdvice(pool *flow.Node) string {
	facts := typeFacts(pool)
	templates, _ := launchTemplatesOf(pool)
	rollsOutNewTemplates := isScalingGroup(pool) && len(facts.Launches) > 0 && len(facts.Rolls) > 0
	switch {
	case isManagedNodePool(pool):
		return "set the version argument of " + pool.Address() + " from var.kubernetes_version, and keep it out of ignore_changes"
	case rollsOutNewTemplates:
		if advice := in.rolloutAdvice(pool, templates); advice != "" {
			return advice
		}
	case isScalingGroup(pool) && uniqueNameArgument(facts) != nil:
		if name := uniqueNameArgument(facts).Argument; pool.Ignores(name) {
			return "take " + name + " out of ignore_changes, and make " + name + " depend on var.kubernetes_version"
		}
		return "put substr(sha256(jsonencode(var.kubernetes_version)), 0, 8) into the name of " + pool.Address() + ", and set create_before_destroy = true"
	}
	return triggerAdvice(pool)
}

func triggerAdvice(n *flow.Node) string {
	if len(n.Resource().Lifecycle.ReplaceTriggeredBy) > 0 {
		return "set triggers_replace = var.kubernetes_version, with the whole version, on a resource that is listed in replace_triggered_by of " + n.Address()
	}
	return "create a terraform_data resource with triggers_replace = var.kubernetes_version, and add it to replace_triggered_by of " + n.Address()
}

// rolloutAdvice is the advice for a group that can roll its instances when its launch template changes.
// It returns "" if no step is missing.
func (in *Input) rolloutAdvice(group *flow.Node, templates []*flow.Node) string {
	enable := stepsToEnableRollouts(group)
	steps := slices.Concat(enable, in.stepsToChangeTemplate(group, templates))
	if len(steps) == 0 {
		return ""
	}

	// Once rollouts are on, each renewed join token may start one, which is worse than a missed upgrade.
	advice := lists.JoinWithAnd(steps)
	if safeguard := noRollSettingsAdvice(group); len(enable) > 0 && safeguard != "" {
		advice += ". Because the bootstrap data changes with each join token, also " + safeguard
	}
	return advice
}

// templateRollout describes how a group of this type rolls out a new launch template: which of its
// arguments start the rollout, and what it needs for that. An Auto Scaling group needs an
// instance_refresh block, and a Google Cloud group needs update_policy.type = "PROACTIVE".
func templateRollout(group *flow.Node) provider.Effect { return typeFacts(group).Rolls[0] }

// stepsToEnableRollouts returns what the group lacks to roll its instances for a new launch template.
func stepsToEnableRollouts(group *flow.Node) []string {
	var steps []string
	rollout := templateRollout(group)
	for _, need := range rollout.Needs {
		switch {
		case group.Meets(need) == flow.Yes:
			continue
		case need.Block != "":
			steps = append(steps, "add a block "+need.Block+" to "+group.Address())
		case need.Argument != "":
			steps = append(steps, "set "+need.Argument+" = "+strconv.Quote(need.In[0]))
		}
	}
	for _, argument := range rollout.Arguments {
		if group.Ignores(argument) && slices.Contains(group.Arguments(), strings.Split(argument, ".")[0]) {
			steps = append(steps, "take "+argument+" out of ignore_changes")
		}
	}
	return steps
}

// stepsToChangeTemplate returns what the launch template lacks to start a rollout for a new version.
func (in *Input) stepsToChangeTemplate(group *flow.Node, templates []*flow.Node) []string {
	var steps []string
	if len(templates) == 0 {
		return append(steps, "make the scaling group use a launch template that is declared in this module and is replaced when var.kubernetes_version changes")
	}
	view := in.versionChangeView(group)
	launch := view.Node(templates[0].Address())
	mayKeepInstances := templateRollout(group).Spares != nil // Running instances can adopt some changes of the template.
	if mayKeepInstances && len(typeFacts(launch).Images) > 0 {
		// Only a new image is sure to replace them.
		if image := typeFacts(launch).Images[0]; !certainlyDependsOn(view, launch.Argument(image), contract.Version) {
			steps = append(steps, "make "+image+" of "+launch.Address()+" depend on var.kubernetes_version")
		}
		return steps
	}

	if !certainlyDependsOn(view, launch.Replacement(), contract.Version) {
		steps = append(steps, triggerAdvice(launch))
	}
	if hasFixedName(view, launch, contract.Version) {
		steps = append(steps, renameAdvice(launch, contract.Version))
	}
	return steps
}
