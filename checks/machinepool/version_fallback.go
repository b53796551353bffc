package machinepool

import (
	"maps"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// versionsWithFallback finds where a fix can safely split the suffix off the Kubernetes version that the
// argument at a position uses. split() fails on null, so it evaluates each subexpression for a suffixed
// and for a null version. With release = coalesce(var.kubernetes_version, "v1.33.0"):
//
//	var.kubernetes_version      unsafe, because it can be null
//	"node-${local.release}-*"   unsafe, because text follows the suffix
//	local.release               safe
//
// Of nested safe expressions, it returns the innermost.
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
		name := module.StepName(t, 1)
		local := s.withSuffix.Module.Local(name)
		if t.RootName() != "local" || local == nil || visitedLocals[name] {
			continue
		}
		visitedLocals[name] = true
		if !strings.HasSuffix(local.Expr.Range().Filename, ".json") {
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
		local := s.withSuffix.Module.Local(module.StepName(reference.Traversal, 1))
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
