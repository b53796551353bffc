package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleDuplicate() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/duplicate", Severity: model.Error,
			Title:  "Duplicate declaration",
			Why:    "Terraform and OpenTofu reject a second declaration of one address at init. Override files are merged and do not count.",
			Fix:    "Remove one of the two.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: moduleDuplicateFails},
			Passes: model.Example{Args: lintArgs, Files: moduleDuplicatePasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, d := range m.Duplicates {
				f := newFinding(d.Second, d.Address, "%s is declared twice: init fails", d.Address)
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
