package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func moduleVersion() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/version", Severity: model.Info,
			Title:  "The module has no required_version",
			Why:    "Without required_version, the module runs with whichever Terraform or OpenTofu version the image has, and may fail partway through.",
			Fix:    "Set required_version.",
			Source: "tfcapi-lint module/version",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			if len(in.Module.Settings.RequiredVersion) == 0 {
				f := newFinding(in.moduleRange(), "terraform", "required_version is not set, so any Terraform or OpenTofu version may run the module")
				out.Report(withAdvice(f, "set required_version"))
			}
		},
	}
}
