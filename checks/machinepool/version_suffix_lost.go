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
			Fails:  model.Example{Args: lint, Files: awsPool("triggers_replace = var.kubernetes_version", "triggers_replace = local.release")},
		},
		Check: eachSink(func(in *Input, sink *flow.Node, out *model.Sink) {
			if inService(sink) {
				return // its versions have no distribution suffix
			}
			view := in.flows().Of(contract.Version)
			if in.rollsOn(view, sink) != flow.Yes || in.rollsOn(in.suffixes(), sink) != flow.No {
				return
			}
			path := view.Rolls(view.Node(sink.Address()), contract.Version)[0].Path
			why, advice := "the trigger only sees the stripped value", "use var.kubernetes_version as it is in the trigger"
			if len(in.suffixes().Rolls(in.suffixes().Node(sink.Address()), contract.Version)) > 0 {
				why, advice = "the suffix affects only settings that are updated in place", "make the suffix change something that requires a new instance, such as the image"
			}
			f := proved(path[min(1, len(path)-1)].Range, sink.Address(), path,
				"%s rolls on a new version, but not on a new suffix (+rke2r1 to +rke2r2): %s", sink.Address(), why)
			out.Report(cure(f, advice, nil))
		}),
	}
}
