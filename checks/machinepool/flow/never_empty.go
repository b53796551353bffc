package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
)

// isNeverEmpty reports whether x, although unknown, is certainly neither null nor "". A fallback for it
// is then never used:
//
//	data.aws_ami.node.id      true
//	"node-${local.release}"   true
//	data.aws_ami.node[0].id   false, because the lookup may have a count of zero
func (i *moduleInstance) isNeverEmpty(x hclsyntax.Expression) bool {
	i, x = i.resolve(x)
	switch x := x.(type) {
	case *hclsyntax.TemplateExpr:
		return slices.ContainsFunc(x.Parts, func(part hclsyntax.Expression) bool {
			literal, ok := part.(*hclsyntax.LiteralValueExpr)
			return ok && isKnownAndNotEmpty(literal.Val)
		})
	case *hclsyntax.ScopeTraversalExpr:
		return isIdentifierOfSingleResource(i.module, x.Traversal)
	}
	return false
}

// isIdentifierOfSingleResource reports whether t is an attribute that the provider always sets, of a
// resource or data source that always exists.
func isIdentifierOfSingleResource(m *module.Module, t hcl.Traversal) bool {
	r := shape.Resource(m, t)
	if r == nil || r.Repeated() || r.Enabled != nil {
		return false
	}
	attribute := traversalNames(t)[2:]
	if r.Mode == module.DataRead {
		attribute = attribute[1:]
	}
	if len(attribute) != 1 {
		return false
	}
	// In other types, image_id is an optional argument.
	return slices.Contains([]string{"id", "arn", "self_link"}, attribute[0]) || r.Type == "aws_ami" && attribute[0] == "image_id"
}

// testsForEmptiness decides a condition such as var.image != null or var.image == "" if the tested value
// is never empty.
func (i *moduleInstance) testsForEmptiness(condition hclsyntax.Expression) (holds, known bool) {
	i, condition = i.resolve(condition)
	x, ok := condition.(*hclsyntax.BinaryOpExpr)
	if !ok || x.Op != hclsyntax.OpEqual && x.Op != hclsyntax.OpNotEqual {
		return false, false
	}
	known = isEmptyLiteral(x.RHS) && i.isNeverEmpty(x.LHS) || isEmptyLiteral(x.LHS) && i.isNeverEmpty(x.RHS)
	return x.Op == hclsyntax.OpNotEqual, known
}

func isEmptyLiteral(x hclsyntax.Expression) bool {
	v, diags := x.Value(nil)
	return !diags.HasErrors() && (v.IsNull() || v.RawEquals(cty.StringVal("")))
}
