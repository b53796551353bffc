package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// wrap puts text around an expression; JSON files are left to people.
func (in *Input) wrap(n shape.Node, before, after string) []model.Edit {
	if f := in.fileOf(n.Expr.Range()); f == nil || f.JSON {
		return nil
	}
	return fix.Wrap(n.Expr.Range(), before, after)
}

const outputProviderIDListPasses = `-- module/outputs.tf --
data "aws_instances" "members" {}
output "provider_id_list" {
  value = sort([for id in data.aws_instances.members.ids : "aws:///eu-west-1a/${id}"])
}
`
