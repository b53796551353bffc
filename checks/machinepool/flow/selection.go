package flow

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// restricts judges a data source; known is false when its argument is open.
func (n *Node) restricts() (r *Restriction, known bool) {
	if n.row == nil || n.row.Members == nil {
		return nil, true
	}
	m := n.row.Members
	known = true
	for _, s := range n.selections(m) {
		if !s.known {
			known = false
			continue
		}
		missing := slices.DeleteFunc(slices.Clone(m.Live), func(live string) bool {
			return slices.ContainsFunc(s.words, func(w string) bool { return strings.EqualFold(w, live) })
		})
		switch {
		case len(missing) == 0:
		case r == nil:
			r = &Restriction{Source: n, Default: s.byDefault, Missing: missing, At: s.at}
		default:
			r.Missing = appendNew(r.Missing, missing...)
		}
	}
	return r, known || r != nil
}

// selection is one thing that selects states. A member must pass all of them.
type selection struct {
	words            []string
	at               hcl.Range
	byDefault, known bool
}

// selections reads the argument, or its default, and the filter blocks, which do
// not replace the default.
func (n *Node) selections(m *provider.Members) []selection {
	var out []selection
	if m.States != "" {
		for _, p := range n.set(m.States) {
			words, known := stringsOf(p.settled())
			out = append(out, selection{words: words, at: p.attribute.NameRange, known: known})
		}
	}

	emptyList := len(out) > 0 && out[0].known && len(out[0].words) == 0
	selectsNothing := len(out) == 0 || emptyList
	if len(m.Default) > 0 && selectsNothing {
		out = []selection{{words: m.Default, at: n.resource.Block.DefRange(), byDefault: true, known: true}}
	}
	if m.Filter == "" {
		return out
	}
	for _, b := range module.Blocks(n.resource.Block.Body, m.Filter) {
		for _, t := range n.instance.turns(n.bound(), b.Dynamic) {
			if name := textOf(t.evaluate(n.instance.likely, expressionOf(b.Body, "name"))); slices.Contains(m.Named, name) {
				words, known := stringsOf(t.evaluate(n.instance.likely, expressionOf(b.Body, "values")))
				out = append(out, selection{words: words, at: b.Range, known: known})
			}
		}
	}
	return out
}

// stringsOf returns the strings of a known list or a single known string.
func stringsOf(v cty.Value) (out []string, known bool) {
	if !v.IsWhollyKnown() || v.IsNull() {
		return nil, false
	}
	if v.Type() == cty.String {
		return []string{v.AsString()}, true
	}
	if !v.CanIterateElements() {
		return nil, false
	}
	for it := v.ElementIterator(); it.Next(); {
		_, e := it.Element()
		out = append(out, textOf(e))
	}
	return out, true
}
