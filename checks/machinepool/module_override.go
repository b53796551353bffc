package machinepool

import (
	"path"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleOverride() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/override", Severity: model.Info,
			Title: "The module has override files",
			Why: "Terraform merges an override file, such as override.tf, into the declarations of the other files, argument by argument. lint " +
				"checks the merged result, so a finding may be caused by a value from the override file.",
			Fix:    "No action is needed, but the module is easier to read without override files.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: inputSensitivePasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, file := range m.Files {
				if file.Override {
					f := model.Finding{Subject: path.Base(file.Name), Message: "this override file changes declarations in other files, and lint checks the merged result"}
					f.File, f.Line, f.Column = file.Name, 1, 1
					out.Report(f)
				}
			}
		}),
	}
}
