package machinepool

import (
	"regexp"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func (in *Input) eachExpression(visit func(hclsyntax.Node)) {
	in.Module.Walk(func(m *module.Module) {
		for _, f := range m.Files {
			for _, b := range f.Blocks {
				_ = hclsyntax.VisitAll(b.Body, func(n hclsyntax.Node) hcl.Diagnostics {
					visit(n)
					return nil
				})
			}
		}
	})
}

func (in *Input) hasStringContaining(words ...string) bool {
	out := false
	in.eachExpression(func(n hclsyntax.Node) {
		x, ok := n.(*hclsyntax.LiteralValueExpr)
		if !ok || x.Val.Type() != cty.String || x.Val.IsNull() {
			return
		}
		for _, w := range words {
			out = out || strings.Contains(x.Val.AsString(), w)
		}
	})
	return out
}

// files returns the files in and below the module's folder, by path.
func (in *Input) files() map[string][]byte {
	m := in.Module
	if m.Dir == "." {
		return m.Tree.Files
	}

	if in.cachedFiles == nil {
		in.cachedFiles = map[string][]byte{}
		prefix := m.Dir + "/"
		for name, content := range m.Tree.Files {
			if strings.HasPrefix(name, prefix) {
				in.cachedFiles[name] = content
			}
		}
	}
	return in.cachedFiles
}

// anyFileMatches searches the module's folder, including scripts and templates, but not Markdown.
func (in *Input) anyFileMatches(pattern *regexp.Regexp) bool {
	for name, content := range in.files() {
		if !strings.HasSuffix(name, ".md") && pattern.Match(content) {
			return true
		}
	}
	return false
}

// guardsCallOf reports whether the module calls the function inside can or try.
func (in *Input) guardsCallOf(function string) bool {
	out := false
	in.eachExpression(func(n hclsyntax.Node) {
		call, ok := n.(*hclsyntax.FunctionCallExpr)
		if !ok || (call.Name != "can" && call.Name != "try") {
			return
		}
		_ = hclsyntax.VisitAll(call, func(inner hclsyntax.Node) hcl.Diagnostics {
			if c, ok := inner.(*hclsyntax.FunctionCallExpr); ok && c.Name == function {
				out = true
			}
			return nil
		})
	})
	return out
}

func isVariable(x *hclsyntax.ScopeTraversalExpr, name string) bool {
	if x.Traversal.RootName() != "var" || len(x.Traversal) != 2 {
		return false
	}
	a, ok := x.Traversal[1].(hcl.TraverseAttr)
	return ok && a.Name == name
}
