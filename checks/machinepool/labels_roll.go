package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolLabelsRoll() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-roll", Severity: model.Error,
			Title: "A change to the node labels replaces the instances of the pool",
			Why: "node_labels should work like the payload: new instances register with the new labels, and running instances keep theirs. A label " +
				"change that rolls the group restarts every workload.",
			Fix:    "Deliver the labels like the payload, in user data that is updated in place.",
			Source: "CAPTF MachinePool role, Lifecycle (node_labels)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(`"$Latest"`, `aws_launch_template.lt.latest_version`)},
		},
		Check: forbidRollOn(contract.NodeLabels, "a label edit must not replace instances", noSpecificRule),
	}
}
