package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolMovingValue() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/moving-value", Severity: model.Warning,
			Title: "A value that changes by itself replaces the pool's instances",
			Why: "The newest image, the zones of a region and \"$Latest\" on an EKS node group change without any edit. The module is applied " +
				"about every 7.5 minutes without review, so every pool that uses it rolls minutes after such a change, without a drain.",
			Fix: "Select a fixed value, such as an image by its full name or zones from var.failure_domains. To keep the lookup, store its " +
				"result in a terraform_data with ignore_changes = [input] that only a new Kubernetes version replaces.",
			Source: "CAPTF MachinePool role, Lifecycle",
			Fails: model.Example{Args: lint, Files: awsPool(
				"triggers_replace = var.kubernetes_version", "triggers_replace = [var.kubernetes_version, data.aws_ami.node.id]")},
		},
		Check: eachSink(checkMovingValue),
	}
}

func checkMovingValue(in *Input, sink *flow.Node, out *model.Sink) {
	if !slices.ContainsFunc(in.flows().Free().Nodes(), (*flow.Node).MayMove) {
		return
	}
	view := in.flows().Of(flow.Moving)
	rolls := view.Rolls(view.Node(sink.Address()), flow.Moving)
	if len(rolls) == 0 {
		return
	}
	told := in.toldElsewhere(sink)
	open := false
	for _, r := range rolls {
		certainty := min(r.Certainty, flow.Yes-r.Live)
		if certainty == flow.No || slices.Contains(told, wayOf(sink, r)) {
			continue
		}
		if certainty == flow.Maybe {
			open = true
			continue
		}
		origin, effect := r.Path[0], r.Path[len(r.Path)-1]
		f := proved(origin.Range, sink.Address(), r.Path,
			"%s can change without an edit, and that rolls the instances of %s (%s)", origin.Text, sink.Address(), effect.Text)
		out.Report(cure(f, "select a fixed value, or keep the first result until the Kubernetes version changes", nil))
		return
	}
	if open {
		in.skipSink(sink, flow.Moving, out)
	}
}
