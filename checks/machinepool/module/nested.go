package module

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// Nested is one nested block of a body.
type Nested struct {
	Body *hclsyntax.Body
	// Range is the range of the block's header.
	Range hcl.Range
	// Dynamic is the dynamic block that generates this block, or nil. If it is set, Body is the body of
	// its content block.
	Dynamic *hclsyntax.Block
}

// Blocks returns the nested blocks of a type in file order. It includes dynamic blocks, and the objects
// of an argument of that name, which is how JSON syntax writes blocks.
func Blocks(body *hclsyntax.Body, name string) []Nested {
	var out []Nested
	for _, b := range body.Blocks {
		switch {
		case b.Type == name:
			out = append(out, Nested{Body: b.Body, Range: b.DefRange()})
		case b.Type == "dynamic" && len(b.Labels) == 1 && b.Labels[0] == name:
			for _, c := range b.Body.Blocks {
				if c.Type == "content" {
					out = append(out, Nested{Body: c.Body, Range: b.DefRange(), Dynamic: b})
				}
			}
		}
	}
	if a := body.Attributes[name]; a != nil {
		for _, o := range objects(a.Expr) {
			out = append(out, Nested{Body: objectBody(o), Range: a.NameRange})
		}
	}
	return out
}

// objects returns expr if it is an object literal, or the object literals in it if it is a list.
func objects(expr hclsyntax.Expression) []*hclsyntax.ObjectConsExpr {
	switch e := expr.(type) {
	case *hclsyntax.ObjectConsExpr:
		return []*hclsyntax.ObjectConsExpr{e}
	case *hclsyntax.ParenthesesExpr:
		return objects(e.Expression)
	case *hclsyntax.TupleConsExpr:
		var out []*hclsyntax.ObjectConsExpr
		for _, item := range e.Exprs {
			out = append(out, objects(item)...)
		}
		return out
	}
	return nil
}

func objectBody(o *hclsyntax.ObjectConsExpr) *hclsyntax.Body {
	body := &hclsyntax.Body{Attributes: hclsyntax.Attributes{}, SrcRange: o.SrcRange, EndRange: o.SrcRange}
	for _, item := range o.Items {
		name := KeyText(item.KeyExpr)
		if name == "" {
			continue
		}
		body.Attributes[name] = &hclsyntax.Attribute{
			Name: name, Expr: item.ValueExpr, NameRange: item.KeyExpr.Range(), EqualsRange: item.KeyExpr.Range(),
			SrcRange: hcl.RangeBetween(item.KeyExpr.Range(), item.ValueExpr.Range()),
		}
	}
	return body
}
