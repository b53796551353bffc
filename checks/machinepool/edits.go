package machinepool

import (
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// editableFile returns the file in which an automatic fix would edit a resource. It is nil for a
// .tf.json file, for which the functions below return no edits, so that the finding has only advice.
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

// ignoreEdits returns the edits that add a top-level argument to the group's ignore_changes.
func (in *Input) ignoreEdits(group *flow.Node, argument string) []model.Edit {
	file := in.editableFile(group)
	r := group.Resource()
	if file == nil || strings.Contains(argument, ".") {
		return nil
	}
	l := r.Lifecycle
	switch {
	case l.Block == nil:
		at := r.Block.CloseBraceRange
		if at.Filename != file.Name || at.Start.Line == r.Block.OpenBraceRange.Start.Line {
			return nil
		}
		start := hcl.Pos{Line: at.Start.Line, Column: 1}
		text := "\n  lifecycle {\n    ignore_changes = [" + argument + "]\n  }\n"
		return []model.Edit{fix.Replace(hcl.Range{Filename: file.Name, Start: start, End: start}, text)}
	case l.IgnoreAttribute == nil:
		return fix.AddArgument(file, l.Block, "ignore_changes", "["+argument+"]")
	case len(l.Ignore) > 0:
		last := l.Ignore[len(l.Ignore)-1].Range
		return []model.Edit{fix.Replace(hcl.Range{Filename: last.Filename, Start: last.End, End: last.End}, ", "+argument)}
	}
	return []model.Edit{fix.Replace(l.IgnoreAttribute.Expr.Range(), "["+argument+"]")}
}
