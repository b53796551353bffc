package flow

import (
	"strings"

	"github.com/zclconf/go-cty/cty"
)

// knownText returns the known parts of an argument's text: its strings if it can be evaluated, or else
// the literals and variable defaults in its expression.
func (site argumentSite) knownText() string {
	if v := site.likelyValue(); v.IsWhollyKnown() {
		return stringsIn(v)
	}
	canonical, _ := site.instance.canonicalText(site.expr)
	var text strings.Builder
	// Remove the operator of conditionals, which would be mistaken for a wildcard.
	text.WriteString(strings.ReplaceAll(canonical, delimiter+"?", delimiter))
	top := site.instance.run.root
	for _, name := range site.instance.directReferences(site.expr).Inputs {
		if v := top.module.Variable(name); v != nil && v.Default != nil {
			value, _ := v.Default.Expr.Value(nil) // On an error, the value is unknown.
			text.WriteString(delimiter + stringsIn(value))
		}
	}
	return text.String()
}

// stringsIn joins the strings of a value at any depth.
func stringsIn(v cty.Value) string {
	var texts []string
	for _, part := range cty.DeepValues(v) {
		if part.Type() == cty.String {
			texts = append(texts, textOf(part))
		}
	}
	return strings.Join(texts, delimiter)
}
