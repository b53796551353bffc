package flow

import (
	"strings"

	"github.com/zclconf/go-cty/cty"
)

// knownText is as much of the text at a place as is known: its strings where it can be
// evaluated, else the literals and the defaults of user variables that it is made of.
func (p place) knownText() string {
	if v := p.settled(); v.IsWhollyKnown() {
		return stringsIn(v)
	}
	spelled, _ := p.instance.spell(p.expr)
	var text strings.Builder
	text.WriteString(strings.ReplaceAll(spelled, mark+"?", mark)) // that is the operator of a conditional
	top := p.instance.run.top
	for _, name := range p.instance.valuesBehind(p.expr).Inputs {
		if v := top.module.Variable(name); v != nil && v.Default != nil {
			value, _ := v.Default.Expr.Value(nil) // what is no constant stays unknown
			text.WriteString(mark + stringsIn(value))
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
	return strings.Join(texts, mark)
}
