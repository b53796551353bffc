package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleRemoteSource() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/remote-source", Severity: model.Info,
			Title:  "A remote module is not analysed",
			Why:    "lint does not download modules. It cannot check whether a remote module rolls instances or gives new ones current bootstrap data.",
			Fix:    "Keep a copy of the module below the module directory, or check the remote module on its own.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: moduleRemoteSourceFails},
			Passes: model.Example{Args: lintArgs, Files: moduleSourceEscapePasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, c := range m.Calls {
				if c.Remote {
					out.Report(newFinding(c.SourceRange, "module."+c.Name, "module.%s is remote and not analysed: what it does with the inputs is unknown", c.Name))
				}
			}
		}),
	}
}

const moduleRemoteSourceFails = `-- module/main.tf --
module "names" {
  source  = "acme/names/aws"
  version = "1.2.0"
}
`
