package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapRolls() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-rolls", Severity: model.Error,
			Title: "A new bootstrap payload replaces the instances of the pool",
			Why: "The bootstrap provider renews the join token about every 7.5 minutes. If new bootstrap data rolls the group, every instance is " +
				"replaced that often, without a drain. New instances must get the new data, and running instances must not be affected.",
			Fix: "Let the launch configuration change in place under a constant reference: \"$Latest\" instead of latest_version on AWS, " +
				"all-instances metadata with minimal_action REFRESH on Google, the features flags off on Azure, a pool that only swaps its " +
				"instance configuration on OCI.",
			Source: "CAPTF MachinePool role, Bootstrap rotation",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(`"$Latest"`, `aws_launch_template.lt.latest_version`)},
		},
		Check: func(in *Input, out *model.Sink) {
			forbidRollOn(contract.BootstrapData, tokenHarm, hasSpecificRule)(in, out)
			in.noteProvisionerCommands(contract.BootstrapData, out)
		},
	}
}

const tokenHarm = "its token is renewed about every 7.5 minutes, so the instances are replaced endlessly, without a drain"
