package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func moduleMIGPolicy() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/mig-policy", Severity: model.Error,
			Title: "A Google Cloud instance group replaces or restarts its instances whenever the bootstrap data changes",
			Why: "The bootstrap data of a pool contains a join token that is renewed about every 7.5 minutes, and the Cluster API Terraform " +
				"provider (CAPTF) applies the module after each renewal. If the bootstrap data is in a Google Cloud instance template, each " +
				"renewal creates a new template, and a PROACTIVE update policy applies that template to all instances immediately. With " +
				"minimal_action REPLACE or RESTART, each renewal therefore replaces or restarts every instance. With REFRESH, changes to " +
				"metadata, labels and tags are applied without a restart.",
			Fix: "Put the bootstrap data in all_instances_config.metadata of the instance group, and set minimal_action = \"REFRESH\" in its " +
				"update policy. Alternatively, set the policy's type to OPPORTUNISTIC, and make a new Kubernetes version replace the whole " +
				"instance group.",
			Source: "schemas and documentation of the providers",
			Fails: model.Example{Args: lintArgs, Files: googlePool(
				"  metadata = {}\n", "  metadata = {\n    \"user-data\"          = local.user_data\n    \"user-data-encoding\" = \"base64\"\n  }\n", `"REFRESH"`, `"REPLACE"`)},
			Passes: model.Example{Args: lintArgs, Files: googlePool()},
		},
		Check: forbidBootstrapRollOfRule("module/mig-policy", nil),
	}
}
