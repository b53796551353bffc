package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputReplicasMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/replicas-mismatch", Severity: model.Warning,
			Title: "The replicas output differs from the desired capacity of the scaling group",
			Why: "The Cluster API Terraform provider (CAPTF) writes the module's replicas output back to the MachinePool, and refreshes the pool " +
				"every 30 seconds until the output equals the number of provider IDs. The output must therefore be the desired capacity that the " +
				"scaling group has in the cloud, and 0 for an empty pool. If the module limits that value to a range, or counts the existing " +
				"instances instead, the MachinePool shows the wrong size.",
			Fix: "Set the replicas output to the desired capacity of the scaling group resource, such as desired_capacity on AWS, without changing " +
				"the value.",
			Source: "CAPTF MachinePool role, replicas (output)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("{ value = local.desired }", "{ value = min(local.desired, length(local.ids)) }")},
		},
		Check: reportFirstViolation(checkReplicasOutput),
	}
}

func checkReplicasOutput(in *Input, s *scenario) *violation {
	got, known := trial.AsInt(s.Output(contract.Replicas))
	if !known || in.mixesGroupAndMachines(s) {
		return nil
	}

	if s.simulatesGroup() {
		if got != s.Cloud.Desired {
			return in.outputViolation(contract.Replicas, "the replicas output is %d, but the desired capacity of the scaling group is %d", got, s.Cloud.Desired).withAdvice("%s", in.replicasAdvice())
		}
		return nil
	}

	if s.topic == cloudChangedTopic {
		return nil
	}
	listed, _ := trial.ListLength(s.Output(contract.ProviderIDList))
	if got == listed || listed == 0 {
		return nil
	}

	v := in.outputViolation(contract.Replicas, "the replicas output is %d, but provider_id_list has %d entries", got, listed)
	if machines, known := in.machineCount(s); known && machines != s.replicas() {
		// Reporting the number of machines would only hide that it is wrong.
		return v.withAdvice(machineCountAdvice + ", and set the replicas output to var.replicas")
	}
	return v.withAdvice("%s", in.replicasAdvice())
}
