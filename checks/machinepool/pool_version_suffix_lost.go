package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolVersionSuffixLost() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/version-suffix-lost", Severity: model.Info,
			Title: "An upgrade that changes only the version's suffix does not replace the instances",
			Why: "Some distributions add a suffix to the Kubernetes version, and a change from v1.31.4+rke2r1 to v1.31.4+rke2r2 is an upgrade too. " +
				"The Cluster API Terraform provider (CAPTF) passes the full version in var.kubernetes_version. If the trigger that replaces the " +
				"instances uses the version without its suffix, such an upgrade leaves the old instances running.",
			Fix: "Use var.kubernetes_version unchanged in the trigger that replaces the instances. Remove the suffix only where the module looks " +
				"up an image.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("triggers_replace = var.kubernetes_version", "triggers_replace = local.release")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			if isManagedNodePool(pool) {
				return // its versions have no distribution suffix
			}
			view := in.flowOf(contract.Version)
			if in.versionReplacesInstances(view, pool) != flow.Yes || in.versionReplacesInstances(in.suffixFlow(), pool) != flow.No {
				return
			}
			path := view.Rolls(view.Node(pool.Address()), contract.Version)[0].Path
			reason, advice := "the module removes the suffix first", "use var.kubernetes_version as it is, with its suffix, in the trigger or name that replaces the instances"
			if len(in.suffixFlow().Rolls(in.suffixFlow().Node(pool.Address()), contract.Version)) > 0 {
				reason, advice = "the suffix affects only settings that are updated in place", "use the version with its suffix in a setting that replaces the instances when it changes, such as the image"
			}
			f := newFindingWithProof(path[min(1, len(path)-1)].Range, pool.Address(), path,
				"%s replaces its instances for a new Kubernetes version, but not if only the version's suffix changes (for example from +rke2r1 to "+
					"+rke2r2), because %s", pool.Address(), reason)
			out.Report(withAdvice(f, advice))
		}),
	}
}
