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
			Title:  "The module has override files",
			Why:    "Override files change declarations of other files argument by argument. All findings are about the merged result.",
			Fix:    "No action is needed, but the module is easier to read without override files.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: inputSensitivePasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, file := range m.Files {
				if file.Override {
					f := model.Finding{Subject: path.Base(file.Name), Message: "an override file changes declarations of other files: all findings are about the merged result"}
					f.File, f.Line, f.Column = file.Name, 1, 1
					out.Report(f)
				}
			}
		}),
	}
}
