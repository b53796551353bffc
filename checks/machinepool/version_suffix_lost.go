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
			Title: "Only the version without its suffix rolls the pool",
			Why: "A distribution's suffix is part of the version: v1.31.4+rke2r1 to v1.31.4+rke2r2 is an upgrade. A trigger that sees the " +
				"stripped value does not roll on it.",
			Fix:    "Use var.kubernetes_version as it is in the trigger, and strip the suffix only where an image is looked up.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("triggers_replace = var.kubernetes_version", "triggers_replace = local.release")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			if isManagedNodePool(pool) {
				return // its versions have no distribution suffix
			}
			view := in.dataFlow().Of(contract.Version)
			if in.versionReplacesInstances(view, pool) != flow.Yes || in.versionReplacesInstances(in.suffixFlow(), pool) != flow.No {
				return
			}
			path := view.Rolls(view.Node(pool.Address()), contract.Version)[0].Path
			reason, advice := "the trigger only sees the stripped value", "use var.kubernetes_version as it is in the trigger"
			if len(in.suffixFlow().Rolls(in.suffixFlow().Node(pool.Address()), contract.Version)) > 0 {
				reason, advice = "the suffix affects only settings that are updated in place", "make the suffix change something that requires a new instance, such as the image"
			}
			f := newFindingWithProof(path[min(1, len(path)-1)].Range, pool.Address(), path,
				"%s rolls on a new version, but not on a new suffix (+rke2r1 to +rke2r2): %s", pool.Address(), reason)
			out.Report(withAdvice(f, advice))
		}),
	}
}
