package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleRemoteSource() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/remote-source", Severity: model.Info,
			Title: "lint cannot check a remote module that the module calls",
			Why: "lint does not download modules from a registry or another remote source. It therefore cannot tell whether a remote module " +
				"replaces instances by mistake, or whether it gives new instances the current bootstrap data.",
			Fix:    "Copy the remote module into a subdirectory of your module and call it by a local path.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: moduleRemoteSourceFails},
			Passes: model.Example{Args: lintArgs, Files: moduleSourceEscapePasses},
		},
		Check: eachModule(func(in *Input, m *module.Module, out *model.Sink) {
			for _, c := range m.Calls {
				if !c.Remote {
					continue
				}
				f := newFinding(c.SourceRange, "module."+c.Name, "module.%s is a remote module, which lint does not download, "+
					"so lint cannot check its resources", c.Name)
				if len(in.poolResources()) == 0 {
					f.Severity = model.Error
					f.Message += ". lint found no pool elsewhere, so it has not checked the pool"
				}
				out.Report(f)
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
