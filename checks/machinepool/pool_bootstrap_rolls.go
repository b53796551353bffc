package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapRolls() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-rolls", Severity: model.Error,
			Title: "Each renewal of the join token replaces or restarts the instances of the pool",
			Why: "The bootstrap data in var.bootstrap_data contains the token with which new instances join the cluster. The bootstrap provider " +
				"renews this join token about every 7.5 minutes, and the Cluster API Terraform provider (CAPTF) then applies the module again. If " +
				"new bootstrap data makes the scaling group replace its instances, every instance is replaced that often, and no Node is drained " +
				"first. A restart does the same harm: by default, an aws_instance stops and starts whenever its user data changes. " +
				"New instances must get the new data, but running instances must be left alone.",
			Fix: "Make new bootstrap data affect only instances that start later. On AWS, set launch_template.version of the Auto Scaling group to " +
				"\"$Latest\" instead of the template's latest_version. On Google Cloud, put the bootstrap data in all_instances_config.metadata, " +
				"and set minimal_action = \"REFRESH\" in the update policy. On Azure, set the azurerm provider's features " +
				"roll_instances_when_required and reimage_on_manual_upgrade to false. On Oracle Cloud (OCI), create a new instance configuration " +
				"for the new data, and update the existing instance pool to use that configuration. " +
				"For individual machines, add the user data argument to ignore_changes. " +
				"You can also store the data in a bucket, a parameter store or a secret manager, and fetch it with an unchanging script in the " +
				"user data. The script must refer to the stored object by its bucket, key, name or ID. Either store the data decoded (on S3, " +
				"with content_base64), or decode it in the script.",
			Source: "CAPTF MachinePool role, Bootstrap rotation",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(`"$Latest"`, `aws_launch_template.lt.latest_version`)},
		},
		Check: func(in *Input, out *model.Sink) {
			forbidRollOn(contract.BootstrapData, tokenHarm, hasSpecificRule)(in, out)
			eachPoolResource(warnOfUnverifiedBootstrapRoll)(in, out)
			in.noteProvisionerCommands(contract.BootstrapData, out)
		},
	}
}

// warnOfUnverifiedBootstrapRoll warns that new bootstrap data may roll a pool through an unverified effect. It warns
// only if the module itself turns the roll on, as with upgrade_mode = "Rolling". An unverified effect without such a
// condition merely says that we do not know what the cloud does.
func warnOfUnverifiedBootstrapRoll(in *Input, pool *flow.Node, out *model.Sink) {
	if len(in.certainRolls(pool, contract.BootstrapData)) > 0 {
		return
	}
	r, found := firstUnverified(pool, in.possibleRolls(pool, contract.BootstrapData))
	if !found || len(r.Effect.Needs) == 0 {
		return
	}
	f := newFindingWithProof(lastArgumentRange(r.Path), pool.Address(), r.Path,
		"a change to var.%s may roll the instances of %s (%s). The join token in this variable is renewed about every 7.5 minutes",
		contract.BootstrapData, pool.Address(), r.Effect.Name)
	f.Severity = model.Warning
	out.Report(withAdvice(f, fetchAdvice))
}

func tokenHarm(r flow.Roll) string {
	effect := "replaced"
	if r.Effect.Restart {
		effect = "restarted"
	}
	return "The join token in this variable is renewed about every 7.5 minutes, so the instances are " + effect + " endlessly, and their Nodes are not drained first"
}

const fetchAdvice = "store the bootstrap data in a bucket or a secret manager, and fetch it with an unchanging script in the user data"
