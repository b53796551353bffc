package machinepool

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolVersionNoRoll() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/version-no-roll", Severity: model.Error,
			Title: "A new Kubernetes version does not replace the instances of the pool",
			Why: "A ClusterClass upgrade is complete only when the kubelets of all Nodes have the new version. A group that does not roll on " +
				"kubernetes_version leaves the upgrade unfinished forever.",
			Fix: "Make a version change replace the launch configuration: use a trigger resource in replace_triggered_by, a hash of the version in a " +
				"name that forces replacement, or the version in the image name.",
			Source: "CAPTF MachinePool role, kubernetes_version (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("    replace_triggered_by  = [terraform_data.roll]\n", "")},
		},
		Check: eachSink(checkVersionRolls),
	}
}

func checkVersionRolls(in *Input, sink *flow.Node, out *model.Sink) {
	if in.Module.Variable(contract.Version) == nil {
		return
	}

	rolls := in.rollsOn(in.upgrades(sink), sink)
	if rolls == flow.Yes {
		return
	}
	if rolls == flow.Maybe || sink.Trust() != flow.Yes {
		in.skipSink(sink, contract.Version, out)
		return
	}

	// Something other than the group's own arguments may replace the instances.
	if in.skipUpgraders(sink, out) || in.skipCommands(contract.Version, out) {
		return
	}

	f := found(sink.Resource().Block.DefRange(), sink.Address(),
		"a change to var.%s replaces no instance of %s: an upgrade of the pool never completes", contract.Version, sink.Address())
	out.Report(cure(f, in.upgradeAdvice(sink), nil))
}

// upgradeAdvice lists what a sink still lacks to roll for a new version.
func (in *Input) upgradeAdvice(sink *flow.Node) string {
	row := sink.Row()
	launches, _ := sink.Launches()
	switch {
	case inService(sink):
		return "set the version argument of " + sink.Address() + " from var.kubernetes_version, and keep it out of ignore_changes"
	case isGroup(sink) && len(row.Launches) > 0 && len(row.Rolls) > 0:
		if steps := in.missingForRollout(sink, launches); len(steps) > 0 {
			return enumerate(steps)
		}
	case isGroup(sink) && nameOf(row) != nil:
		if name := nameOf(row).Argument; sink.Ignores(name) {
			return "take " + name + " out of ignore_changes, and let it change with var.kubernetes_version"
		}
		return "put substr(sha256(jsonencode(var.kubernetes_version)), 0, 8) into the name of " + sink.Address() + ", and set create_before_destroy = true"
	}
	return triggerAdvice(sink)
}

func triggerAdvice(n *flow.Node) string {
	if len(n.Resource().Lifecycle.ReplaceTriggeredBy) > 0 {
		return "let a resource in replace_triggered_by of " + n.Address() + " have triggers_replace = var.kubernetes_version, with the whole version"
	}
	return "add a terraform_data with triggers_replace = var.kubernetes_version to replace_triggered_by of " + n.Address()
}

// missingForRollout is for a group that replaces its members by itself when it gets another launch resource.
func (in *Input) missingForRollout(group *flow.Node, launches []*flow.Node) []string {
	var steps []string
	rollout := group.Row().Rolls[0]
	for _, need := range rollout.Needs {
		switch {
		case group.Meets(need) == flow.Yes:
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

	if len(launches) == 0 {
		return append(steps, "refer to a launch resource of the module that var.kubernetes_version replaces")
	}
	view := in.upgrades(group)
	launch := view.Node(launches[0].Address())
	if rollout.Spares != nil && len(launch.Row().Images) > 0 {
		// Another change of the template may be applied to running instances.
		if image := launch.Row().Images[0]; view.Of(launch.Argument(image), contract.Version) != flow.Yes {
			steps = append(steps, "choose "+image+" of "+launch.Address()+" by var.kubernetes_version")
		}
		return steps
	}

	if view.Of(launch.Replacement(), contract.Version) != flow.Yes {
		steps = append(steps, triggerAdvice(launch))
	}
	if fixedName(view, launch, contract.Version) {
		steps = append(steps, renameAdvice(launch, contract.Version))
	}
	return steps
}

// skipUpgraders tells which resources of unknown types give the version to a node pool
// of a managed service, as an azapi_update_resource can. told is false without any.
func (in *Input) skipUpgraders(sink *flow.Node, out *model.Sink) (told bool) {
	if !inService(sink) {
		return false
	}
	view := in.flows().Free()
	for _, n := range in.resources() {
		if n.Known() || view.Of(n.Argument("*"), contract.Version) == flow.No {
			continue
		}
		if slices.Contains(n.Behind(), sink) {
			out.Skip(unknownType(n))
			told = true
		}
	}
	return told
}

// rollsOn is how certain a change of the version replaces the members of a
// sink. A restart or an update in place is not enough.
func (in *Input) rollsOn(view *flow.View, sink *flow.Node) flow.Certainty {
	out := flow.No
	for _, r := range view.Rolls(view.Node(sink.Address()), contract.Version) {
		out = max(out, min(r.Certainty, flow.Yes-r.Kept))
	}
	return out
}
