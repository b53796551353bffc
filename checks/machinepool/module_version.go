package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func moduleVersion() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/version", Severity: model.Info,
			Title: "The module has no required_version",
			Why: "The Cluster API Terraform provider (CAPTF) runs the module with the Terraform or OpenTofu program in the module's container " +
				"image. Without required_version, nothing checks that this program is new enough for the module, so a run may fail partway " +
				"through.",
			Fix:    "Set required_version in the module's terraform block, for example to \">= 1.5\".",
			Source: "tfcapi-lint module/version",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			if len(in.Module.Settings.RequiredVersion) == 0 {
				f := newFinding(in.moduleRange(), "terraform", "required_version is not set, so nothing stops an unsupported version of Terraform or OpenTofu "+
					"from running the module")
				out.Report(withAdvice(f, "set required_version in the terraform block to the versions that the module supports"))
			}
		},
	}
}
