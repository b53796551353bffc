package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputTagsDeclared() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/tags-declared", Severity: model.Error,
			Title: "The variable captf_tags is not declared",
			Why: "The Cluster API Terraform provider (CAPTF) passes every module the variable captf_tags, with tags that identify the cluster and " +
				"the pool to which a cloud resource belongs. If the module does not declare the variable, every Terraform plan fails.",
			Fix:    "Declare the variable captf_tags with the type map(string), and apply it to every resource that supports tags.",
			Source: "CAPTF MachinePool role, Minimal skeleton; tfcapi-lint input/tags-declared",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			want, known := in.Contract.Input(contract.Tags)
			if known && in.Module.Variable(want.Name) == nil {
				out.Report(missingInputFinding(in, want, "var.%s is not declared, but the Cluster API Terraform provider passes this variable to the module, "+
					"so every Terraform plan fails", want.Name))
			}
		},
	}
}
