package machinepool

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/ternary"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolVersionNoRoll() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/version-no-roll", Severity: model.Error,
			Title: "A new Kubernetes version does not replace the instances of the pool",
			Why: "The module contract of the Cluster API Terraform provider (CAPTF) says that a change of var.kubernetes_version must replace the " +
				"pool's instances. The upgrade of a Cluster that uses a ClusterClass is complete only when the kubelets of all Nodes have the new " +
				"version. If the module does not replace the instances, the upgrade never finishes.",
			Fix: "Make a new version replace the instances. On AWS, add an instance_refresh block to the Auto Scaling group. Then create a " +
				"terraform_data resource with triggers_replace = var.kubernetes_version, and list it in replace_triggered_by of the launch " +
				"template, so that a new version replaces the template and starts a refresh. On Google Cloud, select the image by the Kubernetes " +
				"version, and give the instance group a PROACTIVE update policy with minimal_action = \"REFRESH\". " +
				"On Azure, put a hash of the version in the name of the scale " +
				"set, and set create_before_destroy. On Oracle Cloud (OCI), and for individual machines, list such a terraform_data resource in " +
				"replace_triggered_by of the instance pool or the machines.",
			Source: "CAPTF MachinePool role, kubernetes_version (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("    replace_triggered_by  = [terraform_data.roll]\n", "")},
		},
		Check: eachPoolResource(checkVersionRolls),
	}
}

func checkVersionRolls(in *Input, pool *flow.Node, out *model.Sink) {
	if in.Module.Variable(contract.Version) == nil {
		return
	}

	rolls := in.versionReplacesInstances(in.versionChangeView(pool), pool)
	if rolls == flow.Yes {
		return
	}
	if rolls == flow.Maybe || !isVerifiedType(pool) {
		in.noteUnknownEffect(pool, contract.Version, out)
		return
	}

	// Something other than the group's own arguments may replace the instances.
	if in.noteExternalUpgraders(pool, out) || in.noteProvisionerCommands(contract.Version, out) {
		return
	}

	f := newFinding(pool.Resource().Block.DefRange(), pool.Address(),
		"a change to var.%s replaces no instance of %s, so the Nodes keep the old Kubernetes version and an upgrade never completes", contract.Version, pool.Address())
	out.Report(withAdvice(f, in.upgradeAdvice(pool)))
}

// upgradeAdvice says what the pool's resource needs so that a new version rolls it. row holds the facts
// about its type: how it refers to launch templates (Launches), and which changes roll its instances
// (Rolls).
func (in *Input) upgradeAdvice(pool *flow.Node) string {
	row := typeFacts(pool)
	templates, _ := launchTemplatesOf(pool)
	switch {
	case isManagedNodePool(pool):
		return "set the version argument of " + pool.Address() + " from var.kubernetes_version, and keep it out of ignore_changes"
	case isScalingGroup(pool) && len(row.Launches) > 0 && len(row.Rolls) > 0:
		if advice := in.rolloutAdvice(pool, templates); advice != "" {
			return advice
		}
	case isScalingGroup(pool) && uniqueNameArgument(row) != nil:
		if name := uniqueNameArgument(row).Argument; pool.Ignores(name) {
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
	advice := joinWithAnd(steps)
	if safeguard := noRollSettingsAdvice(group); len(enable) > 0 && safeguard != "" {
		advice += ". Because the bootstrap data changes with each join token, also " + safeguard
	}
	return advice
}

// stepsToEnableRollouts returns what the group lacks to roll its instances for a new launch template.
func stepsToEnableRollouts(group *flow.Node) []string {
	var steps []string
	rollout := typeFacts(group).Rolls[0]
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
	mayKeepInstances := typeFacts(group).Rolls[0].Spares != nil // Running instances can adopt some changes of the template.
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

// noteExternalUpgraders adds a note for each resource of unknown type that passes the version to a
// managed node pool, as an azapi_update_resource can.
func (in *Input) noteExternalUpgraders(pool *flow.Node, out *model.Sink) (noted bool) {
	if !isManagedNodePool(pool) {
		return false
	}
	view := in.allInputsFlow()
	for _, n := range in.managedResources() {
		if isKnownType(n) || !mayDependOn(view, n.Argument(anyArgument), contract.Version) {
			continue
		}
		if refersTo(n, pool) {
			out.Skip(unknownTypeNote(n))
			noted = true
		}
	}
	return noted
}

// versionReplacesInstances returns how certain it is that the version change which view tracks replaces
// the pool's instances. A restart or an update in place is not enough.
func (in *Input) versionReplacesInstances(view *flow.View, pool *flow.Node) flow.Certainty {
	out := flow.No
	for _, r := range view.Rolls(view.Node(pool.Address()), contract.Version) {
		replaces := ternary.Not(r.Kept) // Kept: the instances are only restarted or updated.
		out = max(out, min(r.Certainty, replaces))
	}
	return out
}
