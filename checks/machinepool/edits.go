package machinepool

import (
	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// editableFile returns the file that declares a resource, or nil if it is a JSON file.
func (in *Input) editableFile(n *flow.Node) *module.File {
	if f := in.fileOf(n.Resource().Block.DefRange()); f != nil && !f.JSON {
		return f
	}
	return nil
}

func (in *Input) setArgumentEdits(n *flow.Node, argument, value string) []model.Edit {
	file, settings := in.editableFile(n), n.Settings(argument)
	switch {
	case file == nil:
		return nil
	case len(settings) == 0:
		return fix.AddArgument(file, n.Resource().Block, argument, value)
	case settings[0].Expr == nil || settings[0].Attribute.NameRange.Filename != file.Name:
		return nil
	}
	return []model.Edit{fix.Replace(settings[0].Expr.Range(), value)}
}

func (in *Input) replaceEdits(r hcl.Range, text string) []model.Edit {
	if f := in.fileOf(r); f == nil || f.JSON {
		return nil
	}
	return []model.Edit{fix.Replace(r, text)}
}

func (in *Input) wrapEdits(n shape.Node, before, after string) []model.Edit {
	if f := in.fileOf(n.Expr.Range()); f == nil || f.JSON {
		return nil
	}
	return fix.Wrap(n.Expr.Range(), before, after)
}
