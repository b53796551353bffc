package machinepool

import (
	"maps"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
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

// versionsWithFallback returns the innermost expressions from which the argument at a position gets a
// version that is never null.
func (in *Input) versionsWithFallback(at hcl.Range) []hclsyntax.Expression {
	file := in.fileOf(at)
	if file == nil || file.JSON {
		return nil
	}

	suffixed := in.acceptedChoice().release
	suffixed.suffix = probeSuffix
	search := fallbackSearch{
		withSuffix: in.scopeWithVersion(cty.StringVal(suffixed.String())),
		withNull:   in.scopeWithVersion(cty.NullVal(cty.String)),
	}
	if inFile := search.inModuleOf(file); inFile != nil {
		return inFile.find(argumentAt(file, at), map[string]bool{})
	}
	return nil
}

const probeSuffix = "+rke2r1"

func (in *Input) scopeWithVersion(version cty.Value) *module.Scope {
	values := maps.Clone(module.Defaults(in.Module))
	values[contract.Version] = version
	return module.NewScope(in.Module, values)
}

// argumentAt returns the value of the argument that includes a position, or nil.
func argumentAt(file *module.File, at hcl.Range) hclsyntax.Expression {
	var found hclsyntax.Expression
	for _, b := range file.Blocks {
		_ = hclsyntax.VisitAll(b.Body, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
			if a, ok := node.(*hclsyntax.Attribute); ok && a.SrcRange.ContainsOffset(at.Start.Byte) {
				found = a.Expr
			}
			return nil
		})
	}
	return found
}

// fallbackSearch evaluates the expressions of one module twice: with a suffixed and with a null version.
type fallbackSearch struct{ withSuffix, withNull *module.Scope }

// inModuleOf returns the search for the module that has the file, or nil.
func (s fallbackSearch) inModuleOf(file *module.File) *fallbackSearch {
	for _, f := range s.withSuffix.Module.Files {
		if f.Name == file.Name {
			return &s
		}
	}
	for _, call := range s.withSuffix.Module.Calls {
		if call.Module == nil {
			continue
		}
		called := fallbackSearch{withSuffix: s.withSuffix.Child(call), withNull: s.withNull.Child(call)}
		if found := called.inModuleOf(file); found != nil {
			return found
		}
	}
	return nil
}

// find searches an expression and, if that has no such value, the locals that it reads.
func (s fallbackSearch) find(expr hclsyntax.Expression, visitedLocals map[string]bool) []hclsyntax.Expression {
	if expr == nil {
		return nil
	}

	var found []hclsyntax.Expression
	_ = hclsyntax.VisitAll(expr, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
		x, ok := node.(hclsyntax.Expression)
		if !ok || !s.isVersionWithFallback(x) {
			return nil
		}
		// An expression is visited before its parts, so a part takes its place.
		if last := len(found) - 1; last >= 0 && found[last].Range().Overlaps(x.Range()) {
			found = found[:last]
		}
		found = append(found, x)
		return nil
	})
	if len(found) > 0 {
		return found
	}

	for _, t := range expr.Variables() {
		name := shape.StepName(t, 1)
		local := s.withSuffix.Module.Local(name)
		if t.RootName() != "local" || local == nil || visitedLocals[name] {
			continue
		}
		visitedLocals[name] = true
		if isJSON := strings.HasSuffix(local.Expr.Range().Filename, ".json"); !isJSON {
			found = append(found, s.find(local.Expr, visitedLocals)...)
		}
	}
	return found
}

// isVersionWithFallback reports whether x can be split at "+" wherever it stands: it ends in the suffix,
// so nothing else is cut off, and it is not null for a null version.
func (s fallbackSearch) isVersionWithFallback(x hclsyntax.Expression) bool {
	switch x.(type) {
	case *hclsyntax.ScopeTraversalExpr, *hclsyntax.FunctionCallExpr, *hclsyntax.ConditionalExpr:
		return s.endsInSuffix(x) && !s.withNull.Value(x, nil).IsNull()
	}
	return false
}

// endsInSuffix reports whether the value of x ends in the version's suffix. It looks through a
// coalesce(), whose result is unknown if its fallback is.
func (s fallbackSearch) endsInSuffix(x hclsyntax.Expression) bool {
	if reference, ok := x.(*hclsyntax.ScopeTraversalExpr); ok && len(reference.Traversal) == 2 {
		local := s.withSuffix.Module.Local(shape.StepName(reference.Traversal, 1))
		if reference.Traversal.RootName() == "local" && local != nil {
			x = local.Expr
		}
	}
	if call, ok := x.(*hclsyntax.FunctionCallExpr); ok && call.Name == "coalesce" && len(call.Args) > 1 {
		x = call.Args[0]
	}

	text, known := flow.Scalar(s.withSuffix.Value(x, nil))
	return known && strings.HasSuffix(text, probeSuffix)
}
