package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleNoShell() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/no-shell", Severity: model.Info,
			Title:  "local-exec needs a shell",
			Why:    "Without an interpreter, local-exec starts a shell, and the image that runs the module may not have one.",
			Fix:    "Set an interpreter that exists in the image, or remove local-exec.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: moduleNoShellFails},
			Passes: model.Example{Args: lintArgs, Files: moduleNoShellPasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, r := range m.Resources {
				for _, p := range r.Provisioners {
					if len(p.Labels) == 1 && p.Labels[0] == "local-exec" && p.Body.Attributes["interpreter"] == nil {
						f := newFinding(p.DefRange(), r.Address(), "local-exec without an interpreter starts a shell, which the image may not have")
						out.Report(withAdvice(f, "set an interpreter that exists in the image"))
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
