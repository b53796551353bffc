package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func moduleMIGPolicy() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/mig-policy", Severity: model.Error,
			Title: "The payload is part of an instance template under a PROACTIVE policy",
			Why: "Any change to an instance template creates a new template, and a PROACTIVE policy applies it to all instances immediately. With " +
				"minimal_action REPLACE or RESTART, every token rotation then replaces or restarts them. With REFRESH, changes to metadata, labels " +
				"and tags are applied in place.",
			Fix: "Keep the payload in all_instances_config.metadata with minimal_action = \"REFRESH\", or make the policy OPPORTUNISTIC and " +
				"let the version replace the group.",
			Source: "schemas and documentation of the providers",
			Fails: model.Example{Args: lintArgs, Files: googlePool(
				"  metadata = {}\n", "  metadata = {\n    \"user-data\"          = local.user_data\n    \"user-data-encoding\" = \"base64\"\n  }\n", `"REFRESH"`, `"REPLACE"`)},
			Passes: model.Example{Args: lintArgs, Files: googlePool()},
		},
		Check: forbidBootstrapRollOfRule("module/mig-policy", nil),
	}
}
