package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleNoShell() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/no-shell", Severity: model.Info,
			Title: "A local-exec provisioner needs a shell that the container image may not have",
			Why: "A local-exec provisioner without an interpreter argument runs its command in a shell. The Cluster API Terraform provider (CAPTF) " +
				"runs the module in a container image that need not contain a shell. If the image has none, the apply fails.",
			Fix:    "Set the provisioner's interpreter argument to a program that exists in the module's container image, or remove the provisioner.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: moduleNoShellFails},
			Passes: model.Example{Args: lintArgs, Files: moduleNoShellPasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, r := range m.Resources {
				for _, p := range r.Provisioners {
					if len(p.Labels) == 1 && p.Labels[0] == "local-exec" && p.Body.Attributes["interpreter"] == nil {
						f := newFinding(p.DefRange(), r.Address(), "this local-exec provisioner has no interpreter, "+
							"so the apply fails if the container image that runs the module has no shell")
						out.Report(withAdvice(f, "set an interpreter that exists in the module's container image, or remove the provisioner"))
					}
				}
			}
		}),
	}
}

const moduleNoShellFails = `-- module/main.tf --
resource "terraform_data" "note" {
  provisioner "local-exec" {
    command = "date"
  }
}
`

const moduleNoShellPasses = `-- module/main.tf --
resource "terraform_data" "note" {
  provisioner "local-exec" {
    command     = "print('hello')"
    interpreter = ["/usr/bin/python3", "-c"]
  }
}
`
