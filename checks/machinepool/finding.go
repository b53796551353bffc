package machinepool

import (
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// found makes a finding about a place in a module file.
func found(at hcl.Range, subject, format string, args ...any) model.Finding {
	return model.Finding{Subject: subject, Message: fmt.Sprintf(format, args...), Position: module.Position(at)}
}

// cure adds a fix; without edits it is advice.
func cure(f model.Finding, description string, edits []model.Edit) model.Finding {
	f.Fix = &model.Fix{Description: description, Edits: edits}
	return f
}

// rated gives a finding another severity than its rule has.
func rated(f model.Finding, s model.Severity) model.Finding {
	f.Severity = s
	return f
}

// related points at something that belongs to a finding.
func related(at hcl.Range, subject, message string) model.Related {
	return model.Related{Subject: subject, Position: module.Position(at), Message: message}
}

// fileOf is the file that a range lies in, nil when it is none of the module's.
func (in *Input) fileOf(r hcl.Range) *module.File {
	var out *module.File
	in.Module.Walk(func(m *module.Module) {
		for _, f := range m.Files {
			if f.Name == r.Filename {
				out = f
			}
		}
	})
	return out
}

// start is the first place of the module, for findings about the whole of it.
func (in *Input) start() hcl.Range {
	if len(in.Module.Settings.Blocks) > 0 {
		return in.Module.Settings.Blocks[0].DefRange()
	}
	return hcl.Range{Filename: in.Module.Files[0].Name, Start: hcl.InitialPos, End: hcl.InitialPos}
}

// eachModule makes a rule body from one about a single module directory, the
// root or a local module that it calls.
func eachModule(check func(in *Input, m *module.Module, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		in.Module.Walk(func(m *module.Module) { check(in, m, out) })
	}
}

const lint = "lint module"

// replace puts other text in the place of an expression; JSON files are left to
// people.
func (in *Input) replace(r hcl.Range, text string) []model.Edit {
	if f := in.fileOf(r); f == nil || f.JSON {
		return nil
	}
	return []model.Edit{fix.Replace(r, text)}
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// pathTexts are the steps of a proof as strings.
func pathTexts(steps []flow.Step) []string {
	out := make([]string, len(steps))
	for n, s := range steps {
		out[n] = s.Text
	}
	return out
}

// proved makes a finding with its proof. The related positions begin with those
// of the path, in its order.
func proved(at hcl.Range, subject string, path []flow.Step, format string, args ...any) model.Finding {
	f := found(at, subject, format, args...)
	f.Path = pathTexts(path)
	for _, s := range path {
		f.Related = append(f.Related, related(s.Range, s.Text, ""))
	}
	return f
}

// lastPlace is the place of the last step before the effect: the argument that
// brings the change to the group.
func lastPlace(path []flow.Step) hcl.Range {
	for n := len(path) - 1; n >= 0; n-- {
		if path[n].Kind != flow.Effect && path[n].Range.Filename != "" {
			return path[n].Range
		}
	}
	return hcl.Range{}
}

// wrap puts text around an expression; JSON files are left to people.
func (in *Input) wrap(n shape.Node, before, after string) []model.Edit {
	if f := in.fileOf(n.Expr.Range()); f == nil || f.JSON {
		return nil
	}
	return fix.Wrap(n.Expr.Range(), before, after)
}
