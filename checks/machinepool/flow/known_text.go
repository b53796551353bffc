package flow

import (
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// knownText returns the known parts of an argument's text: its strings if it can be evaluated, or else
// the literals and variable defaults in its expression, and in the elements that its iterators stand for.
func (site argumentSite) knownText() string {
	if v := site.likelyValue(); v.IsWhollyKnown() {
		return stringsIn(v)
	}
	texts := []string{site.instance.writtenText(site.expr)}
	for iterator := site.env; iterator != nil; iterator = iterator.outer {
		isRead := slices.ContainsFunc(site.expr.Variables(), func(t hcl.Traversal) bool { return t.RootName() == iterator.name })
		if isRead && iterator.forEach != nil {
			texts = append(texts, site.instance.elementText(iterator))
		}
	}
	return strings.Join(texts, delimiter)
}

// elementText returns the written text of the element for which a dynamic block is generated. If that
// element cannot be told from the others, it returns the text of the whole for_each.
func (i *moduleInstance) elementText(iterator *env) string {
	key := ""
	if iterator.concreteValue != nil {
		key = keyOf(attributeValue(iterator.concreteValue(i.userDefaultsScope), "key"))
	}
	where, collection := i.resolve(iterator.forEach)
	if element := attributeOf(collection, key); element != nil {
		return where.writtenText(element)
	}
	list, isList := collection.(*hclsyntax.TupleConsExpr)
	if index, err := strconv.Atoi(key); isList && err == nil && index >= 0 && index < len(list.Exprs) {
		return where.writtenText(list.Exprs[index])
	}
	return where.writtenText(collection)
}

// writtenText returns the literals and variable defaults in an expression.
func (i *moduleInstance) writtenText(x hclsyntax.Expression) string {
	canonical, _ := i.canonicalText(x)
	var text strings.Builder
	// Remove the operator of conditionals, which would be mistaken for a wildcard.
	text.WriteString(strings.ReplaceAll(canonical, delimiter+"?", delimiter))
	top := i.run.root
	for _, name := range i.directReferences(x).Inputs {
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
