package machinepool

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// splitOpen and splitClose go around a version to strip its suffix.
const (
	splitOpen  = `split("+", `
	splitClose = `)[0]`
)

// stripAdvice says how to strip the suffix from the version that the argument at a position uses. It
// names the value that already has the module's fallback for a null version, so that the fallback stays.
//
// For an image named "node-${local.release}-*", with
//
//	release = coalesce(var.kubernetes_version, "v1.33.0")
//
// it advises split("+", local.release)[0]. Splitting the variable itself would fail for null.
func (in *Input) stripAdvice(at hcl.Range) string {
	if values := in.versionsWithFallback(at); len(values) > 0 {
		source := values[0].Range().SliceBytes(in.fileOf(values[0].Range()).Source)
		return "remove the suffix from the version by using " + splitOpen + strings.Join(strings.Fields(string(source)), " ") + splitClose
	}

	const variable = "var." + contract.Version
	before, after := in.variableStripWrapper()
	return "remove the suffix from the version by replacing " + variable + " with " + before + variable + after + " in this expression"
}

// variableStripWrapper returns the Terraform code to put around var.kubernetes_version itself to strip
// its suffix. The code passes null on if the module handles null.
func (in *Input) variableStripWrapper() (before, after string) {
	scenarios := in.scenarios()
	if scenarios.applySucceeds(scenariosWithTopic(scenarios.all, nullVersionTopic)[0]) {
		return "try(" + splitOpen, splitClose + ", null)"
	}
	return splitOpen, splitClose
}

// stripEdits carries out stripAdvice, where the version is written in the argument itself.
func (in *Input) stripEdits(n *flow.Node, path string) []model.Edit {
	var edits []model.Edit
	for _, s := range n.Settings(path) {
		inRootModule := s.Root
		if s.Expr == nil || !inRootModule || in.editableFile(n) == nil {
			continue
		}
		edits = append(edits, in.stripEditsIn(s.Expr)...)
	}
	return edits
}

func (in *Input) stripEditsIn(expr hclsyntax.Expression) []model.Edit {
	var edits []model.Edit
	for _, value := range in.versionsWithFallback(expr.Range()) {
		if expr.Range().Overlaps(value.Range()) { // A local may have other users, which need the suffix.
			edits = append(edits, fix.Wrap(value.Range(), splitOpen, splitClose)...)
		}
	}
	if len(edits) > 0 {
		return edits
	}

	before, after := in.variableStripWrapper()
	_ = hclsyntax.VisitAll(expr, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
		if x, ok := node.(*hclsyntax.ScopeTraversalExpr); ok && isVariable(x, contract.Version) {
			edits = append(edits, fix.Wrap(x.Range(), before, after)...)
		}
		return nil
	})
	return edits
}
