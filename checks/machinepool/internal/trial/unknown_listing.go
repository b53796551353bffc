package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// unknownMemberListing simulates a data source that must be the one that lists the members, but whose
// attributes are not known. Each attribute that the module uses as a list gets one unknown element per
// member. It returns nil for any other data source.
func (s *scope) unknownMemberListing(declared *module.Resource) map[string]cty.Value {
	r := s.run
	if !r.isAssumedToListMembers(declared) || !mayListMembers(declared) || declared.Repeated() {
		return nil
	}
	for _, other := range r.evaluator.assumedMemberListings {
		if other != declared && mayListMembers(other) {
			return nil
		}
	}

	unknown := slices.Repeat([]cty.Value{cty.DynamicVal}, len(r.readMembers()))
	fields := map[string]cty.Value{}
	for _, expr := range listOperands(s.module) {
		if name := s.referencedAttribute(expr, declared); name != "" {
			fields[name] = cty.TupleVal(unknown)
		}
	}
	return fields
}

// mayListMembers is false for a data source that is known to read something else, or that is read once
// per member.
func mayListMembers(declared *module.Resource) bool {
	row := typeFactsOf(declared)
	return row.Members != nil || row == noTypeFacts && !declared.Repeated()
}

// listFunctions are those whose last argument is a list.
var listFunctions = []string{"compact", "concat", "distinct", "flatten", "formatlist", "length", "sort", "tolist", "toset"}

// listOperands returns the expressions that the locals and outputs of a module use as lists.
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

// referencedAttribute returns the attribute of the data source that expr refers to, directly or through
// locals, try and coalesce. It returns "" for any other expression.
func (s *scope) referencedAttribute(expr hclsyntax.Expression, declared *module.Resource) string {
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

	sourceType, _ := AsString(keyOf(reference[1]))
	name, _ := AsString(keyOf(reference[2]))
	if sourceType != declared.Type || name != declared.Name {
		return ""
	}

	attribute, _ := AsString(keyOf(reference[3]))
	return attribute
}
