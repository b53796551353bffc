package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolLabelsRoll() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-roll", Severity: model.Error,
			Title: "A change to the node labels replaces the instances of the pool",
			Why: "The module contract of the Cluster API Terraform provider (CAPTF) says that a change of var.node_labels must not replace " +
				"instances. New instances should register with the new labels, and running instances should keep their old labels. If a label " +
				"change replaces the instances, editing one label restarts every workload in the pool.",
			Fix: "Pass the labels in user data that can be updated without replacing running instances, as the module must also do for the " +
				"bootstrap data. For example, on AWS, set launch_template.version of the Auto Scaling group to \"$Latest\". The rule " +
				"pool/bootstrap-rolls lists the settings for other clouds.",
			Source: "CAPTF MachinePool role, Lifecycle (node_labels)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(`"$Latest"`, `aws_launch_template.lt.latest_version`)},
		},
		Check: forbidRollOn(contract.NodeLabels, labelHarm, noSpecificRule),
	}
}

func labelHarm(flow.Roll) string {
	return "Editing a node label of the MachinePool therefore restarts every workload in the pool"
}
