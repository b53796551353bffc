package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// unknownListing answers for the only data source that can have the members, if the table does not
// describe them: an attribute that the module reads as a list has an unknown element for each.
// It is nil for other sources.
func (s *scope) unknownListing(declared *module.Resource) map[string]cty.Value {
	r := s.run
	if !r.listsMembers(declared) || !mayList(declared) || declared.Repeated() {
		return nil
	}
	for _, other := range r.evaluator.listedBy {
		if other != declared && mayList(other) {
			return nil
		}
	}

	unknown := slices.Repeat([]cty.Value{cty.DynamicVal}, len(r.members()))
	fields := map[string]cty.Value{}
	for _, expr := range listOperands(s.module) {
		if name := s.attributeIn(expr, declared); name != "" {
			fields[name] = cty.TupleVal(unknown)
		}
	}
	return fields
}

// mayList is false for a data source that is known to read something else, or is read for each member.
func mayList(declared *module.Resource) bool {
	row := rowOf(declared)
	return row.Members != nil || row == noRow && !declared.Repeated()
}

// listFunctions are those whose last argument is a list.
var listFunctions = []string{"compact", "concat", "distinct", "flatten", "formatlist", "length", "sort", "tolist", "toset"}

// listOperands are the expressions that the locals and outputs of a module use as lists.
func listOperands(m *module.Module) []hclsyntax.Expression {
	var out []hclsyntax.Expression
	collect := func(node hclsyntax.Node) hcl.Diagnostics {
		switch x := node.(type) {
		case *hclsyntax.ForExpr:
			out = append(out, x.CollExpr)
		case *hclsyntax.SplatExpr:
			out = append(out, x.Source)
		case *hclsyntax.FunctionCallExpr:
			if len(x.Args) > 0 && slices.Contains(listFunctions, x.Name) {
				out = append(out, x.Args[len(x.Args)-1])
			}
		}
		return nil
	}

	for _, l := range m.Locals {
		_ = hclsyntax.VisitAll(l.Expr, collect) // collect never fails
	}
	for _, o := range m.Outputs {
		if o.Value != nil {
			_ = hclsyntax.VisitAll(o.Value.Expr, collect)
		}
	}
	return out
}

// attributeIn names the attribute of a data source that an expression is, directly or through locals
// and fallbacks. It is empty for any other expression.
func (s *scope) attributeIn(expr hclsyntax.Expression, declared *module.Resource) string {
	const maxHops = 8 // locals may form a cycle

	for range maxHops {
		switch x := expr.(type) {
		case *hclsyntax.FunctionCallExpr:
			if len(x.Args) == 0 || x.Name != "try" && x.Name != "coalesce" {
				return ""
			}
			expr = x.Args[0]
		case *hclsyntax.ScopeTraversalExpr:
			l := s.localOf(x.Traversal)
			if l == nil || len(x.Traversal) != 2 {
				return attributeOf(x.Traversal, declared)
			}
			expr = l.Expr
		default:
			return ""
		}
	}
	return ""
}

// attributeOf is empty unless a reference is data.TYPE.NAME.ATTRIBUTE of the data source.
func attributeOf(reference hcl.Traversal, declared *module.Resource) string {
	if len(reference) != 4 || reference.RootName() != "data" {
		return ""
	}

	sourceType, _ := Text(keyOf(reference[1]))
	name, _ := Text(keyOf(reference[2]))
	if sourceType != declared.Type || name != declared.Name {
		return ""
	}

	attribute, _ := Text(keyOf(reference[3]))
	return attribute
}
