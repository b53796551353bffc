package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleDuplicate() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/duplicate", Severity: model.Error,
			Title: "The module declares the same name twice",
			Why: "If a module declares the same variable, output, resource or other named object twice, terraform init and tofu init fail, so the " +
				"pool cannot be created or updated. A second declaration in an override file is allowed, because Terraform merges it into the " +
				"first.",
			Fix:    "Remove or rename one of the two declarations.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: moduleDuplicateFails},
			Passes: model.Example{Args: lintArgs, Files: moduleDuplicatePasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, d := range m.Duplicates {
				f := newFinding(d.Second, d.Address, "%s is declared twice, so terraform init fails", d.Address)
				f.Related = []model.Related{relatedPosition(d.First, d.Address, "first declared here")}
				out.Report(withAdvice(f, "remove one of the declarations"))
			}
		}),
	}
}

const moduleDuplicateFails = `-- module/main.tf --
output "replicas" {
  value = 1
}
-- module/more.tf --
output "replicas" {
  value = 2
}
`

const moduleDuplicatePasses = `-- module/main.tf --
output "replicas" {
  value = 1
}
-- module/override.tf --
output "replicas" {
  value = 2
}
`
