package machinepool

import (
	"slices"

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
	out.Report(cure(f, "make a version change replace the launch configuration", nil))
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
