package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// unknownMemberListing simulates a data source from which the module makes its provider IDs, but whose
// schema is unknown. The module's own use shows which attributes list the pool's members, its machines:
//
//	[for m in data.acme_machines.m.list : m.id]
//
// Here list gets one unknown element for each machine, so that at least the number of IDs is known. The
// result is nil for any other data source.
func (s *scope) unknownMemberListing(declared *module.Resource) map[string]cty.Value {
	if !s.run.isSoleMemberListing(declared) {
		return nil
	}

	unknown := slices.Repeat([]cty.Value{cty.DynamicVal}, len(s.run.readMembers()))
	fields := map[string]cty.Value{}
	for _, expr := range listOperands(s.module) {
		if name := s.referencedAttribute(expr, declared); name != "" {
			fields[name] = cty.TupleVal(unknown)
		}
	}
	return fields
}

// isSoleMemberListing reports whether, of the data sources behind the provider IDs, only this one can
// list the machines, and does so in a single query.
func (r *Run) isSoleMemberListing(declared *module.Resource) bool {
	feedsProviderIDs := r.isAssumedToListMembers(declared)
	isSingleQuery := !declared.Repeated() // it has no count or for_each
	isCandidate := feedsProviderIDs && isSingleQuery && mayListMembers(declared)
	if !isCandidate {
		return false
	}
	return !slices.ContainsFunc(r.evaluator.assumedMemberListings, func(other *module.Resource) bool {
		return other != declared && mayListMembers(other)
	})
}

// mayListMembers consults our table of data source types, and guesses for a type that it lacks.
func mayListMembers(declared *module.Resource) bool {
	facts := typeFactsOf(declared)
	if facts == noTypeFacts {
		return !declared.Repeated() // with count or for_each, it probably reads one member each time
	}
	return facts.Members != nil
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
			prefersFirstArgument := x.Name == "try" || x.Name == "coalesce"
			if !prefersFirstArgument || len(x.Args) == 0 {
				return ""
			}
			expr = x.Args[0]
		case *hclsyntax.ScopeTraversalExpr:
			l := s.localOf(x.Traversal)
			isWholeLocal := l != nil && len(x.Traversal) == 2 // local.NAME
			if !isWholeLocal {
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
