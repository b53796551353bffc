package shape

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// selectedElements returns the alternatives for those elements of the collection a that a key, an index or
// a filter selects. Which ones those are is not known.
//
// In a lookup table such as { up = "running", down = "stopped" }, each element is meant to be selected.
// In an object of settings such as { name = "a", spot = false }, the types differ, and the selection is
// what makes the type right. So the result is then unknown.
func (w *walker) selectedElements(a Alternative) []Alternative {
	candidates := w.elements(a)
	types := map[string]bool{}
	for _, candidate := range candidates {
		if name := typeName(candidate.Expr); name != "" {
			types[name] = true
		}
	}
	if len(types) > 1 {
		return a.asUnknown()
	}
	return candidates
}

// typeName names the type that the syntax of an expression shows. It is "" if that shows none, and for null.
func typeName(expr hclsyntax.Expression) string {
	switch e := expr.(type) {
	case *hclsyntax.LiteralValueExpr:
		if !e.Val.IsNull() {
			return e.Val.Type().FriendlyName()
		}
	case *hclsyntax.TemplateExpr:
		return "string"
	case *hclsyntax.ObjectConsExpr:
		return "object"
	}
	if IsCollection(expr) {
		return "list"
	}
	return ""
}
