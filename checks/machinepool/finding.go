package machinepool

import (
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func newFinding(at hcl.Range, subject, format string, args ...any) model.Finding {
	return model.Finding{Subject: subject, Message: fmt.Sprintf(format, args...), Position: module.Position(at)}
}

func withAdvice(f model.Finding, advice string) model.Finding { return withFix(f, advice, nil) }

// withFix adds advice with the edits that carry it out, if any.
func withFix(f model.Finding, description string, edits []model.Edit) model.Finding {
	f.Fix = &model.Fix{Description: description, Edits: edits}
	return f
}

func withSeverity(f model.Finding, s model.Severity) model.Finding {
	f.Severity = s
	return f
}

func relatedPosition(at hcl.Range, subject, message string) model.Related {
	return model.Related{Subject: subject, Position: module.Position(at), Message: message}
}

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

func (in *Input) moduleRange() hcl.Range {
	if len(in.Module.Settings.Blocks) > 0 {
		return in.Module.Settings.Blocks[0].DefRange()
	}
	return hcl.Range{Filename: in.Module.Files[0].Name, Start: hcl.InitialPos, End: hcl.InitialPos}
}

// eachModule returns a rule's Check function that calls check for the root module and each local
// module.
func eachModule(check func(in *Input, m *module.Module, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		in.Module.Walk(func(m *module.Module) { check(in, m, out) })
	}
}

// lintArgs is the command line of the rules' examples.
const lintArgs = "lint module"

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

func pathTexts(steps []flow.Step) []string {
	out := make([]string, len(steps))
	for n, s := range steps {
		out[n] = s.Text
	}
	return out
}

// newFindingWithProof returns a finding with the chain of references that proves it. Its first related
// positions are those of the chain, in order.
func newFindingWithProof(at hcl.Range, subject string, path []flow.Step, format string, args ...any) model.Finding {
	f := newFinding(at, subject, format, args...)
	f.Path = pathTexts(path)
	for _, s := range path {
		f.Related = append(f.Related, relatedPosition(s.Range, s.Text, ""))
	}
	return f
}

// lastArgumentRange returns the position of a proof's last step before its effect: the argument that
// passes the change to the resource.
func lastArgumentRange(path []flow.Step) hcl.Range {
	for n := len(path) - 1; n >= 0; n-- {
		if path[n].Kind != flow.Effect && path[n].Range.Filename != "" {
			return path[n].Range
		}
	}
	return hcl.Range{}
}

// newExprFinding returns a finding at an expression, or at fallback if it has no source position.
func newExprFinding(n shape.Node, fallback hcl.Range, subject, format string, args ...any) model.Finding {
	at := fallback
	if n.Expr != nil && n.Expr.Range().Filename != "" {
		at = n.Expr.Range()
	}
	return newFinding(at, subject, format, args...)
}
