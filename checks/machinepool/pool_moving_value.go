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
			Title: "A value that changes without any edit, such as the newest image, replaces the pool's instances",
			Why: "Some values change although nobody edits the module: the newest image, the zones of a region, or the template version " +
				"\"$Latest\" on an EKS node group. The Cluster API Terraform provider (CAPTF) applies the module about every 7.5 minutes, and " +
				"nobody reviews the plan. Minutes after such a value changes, every pool that uses the module therefore replaces its instances, " +
				"without draining their Nodes.",
			Fix: "Use a fixed value. For example, select an image by its full name, and take the zones from var.failure_domains. If you need the " +
				"lookup, freeze its result, so that the value changes only together with the Kubernetes version. To do so, create a " +
				"terraform_data resource with ignore_changes = [input] and triggers_replace = var.kubernetes_version. Set its input argument to " +
				"the lookup, and use its output attribute wherever the module used the lookup.",
			Source: "CAPTF MachinePool role, Lifecycle",
			Fails: model.Example{Args: lintArgs, Files: awsPool(
				"triggers_replace = var.kubernetes_version", "triggers_replace = [var.kubernetes_version, data.aws_ami.node.id]")},
		},
		Check: eachPoolResource(checkMovingValue),
	}
}

// checkMovingValue reports a roll that is caused by a value such as the ID of the newest AMI. The
// static analysis follows all such values as if they were one input variable, named flow.Moving.
func checkMovingValue(in *Input, pool *flow.Node, out *model.Sink) {
	if !slices.ContainsFunc(in.allInputsFlow().Nodes(), (*flow.Node).MayMove) {
		return // No resource or data source has such a value.
	}
	rolls := rollsIn(in.flowOf(flow.Moving), pool, flow.Moving)
	if len(rolls) == 0 {
		return
	}

	reportedElsewhere := in.mechanismsReportedElsewhere(pool)
	var undecided []flow.Roll
	for _, r := range rolls {
		certainty := disruptsInstances(r)
		if certainty == flow.No || slices.Contains(reportedElsewhere, mechanismOf(pool, r)) {
			continue
		}
		if certainty == flow.Maybe {
			undecided = append(undecided, r)
			continue
		}
		origin, effect := r.Path[0], r.Path[len(r.Path)-1]
		f := newFindingWithProof(origin.Range, pool.Address(), r.Path,
			"%s can change although nobody edits the module, and the next apply then rolls the instances of %s (%s)", origin.Text, pool.Address(), effect.Text)
		out.Report(withAdvice(f, "select a fixed value, or freeze the value until the next Kubernetes upgrade. To freeze it, store it in the input "+
			"argument of a terraform_data resource with ignore_changes = [input] and triggers_replace = var.kubernetes_version, and use that "+
			"resource's output attribute instead"))
		return
	}
	if r, found := firstUnverified(pool, undecided); found {
		out.Skip(unverifiedRollNote(pool, flow.Moving, r))
	} else if len(undecided) > 0 {
		in.noteUnknownEffect(pool, flow.Moving, out)
	}
}
