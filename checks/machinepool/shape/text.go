package shape

import (
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// TextPrefix returns the text with which a string expression is known to begin.
func TextPrefix(n Node) string {
	p := &prefixer{stepsLeft: prefixSteps}
	text, _ := p.prefix(n)
	return text
}

// prefixSteps bounds how many parts of templates are followed.
const prefixSteps = 200

type prefixer struct{ stepsLeft int }

// prefix returns the known beginning of a string. complete is true if that is the whole string.
func (p *prefixer) prefix(n Node) (text string, complete bool) {
	if n.Expr == nil || p.stepsLeft == 0 {
		return "", false
	}
	p.stepsLeft--
	alternatives := Alternatives(n)
	if len(alternatives) != 1 {
		return "", false
	}
	n = alternatives[0].Node
	switch e := n.Expr.(type) {
	case *hclsyntax.TemplateExpr:
		return p.template(n, e)
	case *hclsyntax.FunctionCallExpr:
		if e.Name == "format" && len(e.Args) > 0 {
			pattern, _ := p.prefix(Node{n.Frame, e.Args[0]})
			text, _, hasVerbs := strings.Cut(pattern, "%")
			return text, !hasVerbs
		}
	case *hclsyntax.LiteralValueExpr:
		if e.Val.Type() == cty.String && !e.Val.IsNull() && e.Val.IsKnown() {
			return e.Val.AsString(), true
		}
	}
	return "", false
}

func (p *prefixer) template(n Node, e *hclsyntax.TemplateExpr) (string, bool) {
	var b strings.Builder
	for _, part := range e.Parts {
		text, complete := p.prefix(Node{n.Frame, part})
		b.WriteString(text)
		if !complete {
			return b.String(), false
		}
	}
	return b.String(), true
}
