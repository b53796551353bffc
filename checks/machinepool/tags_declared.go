package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputTagsDeclared() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/tags-declared", Severity: model.Error,
			Title:  "captf_tags is not declared",
			Why:    "The root module passes tags that identify the owner of each cloud resource. The plan fails if the variable is not declared.",
			Fix:    "Declare captf_tags as map(string) and apply it to every taggable resource.",
			Source: "CAPTF MachinePool role, Minimal skeleton; tfcapi-lint input/tags-declared",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			want, known := in.Contract.Input(contract.Tags)
			if known && in.Module.Variable(want.Name) == nil {
				out.Report(missingInputFinding(in, want, "%s is not declared: every module must accept the contract's tags", want.Name))
			}
		},
	}
}
