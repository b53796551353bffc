package machinepool

import (
	"regexp"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// eachExpression visits every expression of the module and the local modules
// that it calls.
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

// mentions reports a literal text that holds one of the words.
func (in *Input) mentions(words ...string) bool {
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

// files are those in the module's folder and below it, by their paths in the tree.
func (in *Input) files() map[string][]byte {
	m := in.Module
	if m.Dir == "." {
		return m.Tree.Files
	}

	if in.folder == nil {
		in.folder = map[string][]byte{}
		prefix := m.Dir + "/"
		for name, content := range m.Tree.Files {
			if strings.HasPrefix(name, prefix) {
				in.folder[name] = content
			}
		}
	}
	return in.folder
}

// hasText searches the files of the module's folder, scripts and templates among them.
func (in *Input) hasText(pattern *regexp.Regexp) bool {
	for name, content := range in.files() {
		if !strings.HasSuffix(name, ".md") && pattern.Match(content) {
			return true
		}
	}
	return false
}

// attempts reports a call of can or try around a call of another function.
func (in *Input) attempts(function string) bool {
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
