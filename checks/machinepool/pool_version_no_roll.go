package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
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
		if n.DependsOn(pool) {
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
	for _, r := range rollsIn(view, pool, contract.Version) {
		out = max(out, replacesInstances(r))
	}
	return out
}
