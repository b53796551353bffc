package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// WithStandIns repeats a run for a module whose groups or members are unknown, to show what holds
// for any of them. Its failures mean nothing, and neither does the number of members that it lists:
//
//   - A block whose count or for_each is unknown exists.
//   - Each of several groups with like members is the whole pool.
//   - The data sources of listedBy, from which the module makes its provider IDs, find all members.
func (r *Run) WithStandIns(listedBy []*module.Resource) *Run {
	e := r.evaluator.fresh()
	e.standIns = true
	e.listedBy = listedBy
	e.exhausted = r.evaluator.exhausted
	return e.Try(r.Inputs, r.Cloud)
}

// anyKey holds what an object has under every key that it lacks. It is made of gaps, so that it decides
// nothing where a module reads the keys.
const anyKey = Gap + Gap

// underAnyKey is unknown for a value that is no such object.
func underAnyKey(v cty.Value) (element cty.Value, found bool) {
	if !present(v) || !v.Type().IsObjectType() || !v.Type().HasAttribute(anyKey) {
		return cty.DynamicVal, false
	}
	return v.GetAttr(anyKey), true
}

// standIn is the instance of a block whose for_each is unknown.
func standIn() instance {
	each := iterator(cty.UnknownVal(cty.String), cty.DynamicVal)
	return instance{key: anyKey, names: bind(noNames(), "each", each)}
}

// standInCount takes an unknown condition in a count to switch the block on.
func (s *scope) standInCount(expr hclsyntax.Expression) cty.Value {
	v := s.value(expr, noNames())
	if v.IsKnown() {
		return v
	}

	switch x := expr.(type) {
	case *hclsyntax.ParenthesesExpr:
		return s.standInCount(x.Expression)
	case *hclsyntax.ConditionalExpr:
		yes, _ := Int(s.standInCount(x.TrueResult))
		no, _ := Int(s.standInCount(x.FalseResult))
		return cty.NumberIntVal(int64(max(yes, no)))
	}
	if !s.countsMachines(expr) {
		return single.value
	}

	// An unknown number of machines is taken to be right.
	s.run.current.reads |= cloudDesired
	return cty.NumberIntVal(int64(s.run.Cloud.Desired))
}

// countsMachines reports a part of the count of single machines.
func (s *scope) countsMachines(expr hclsyntax.Expression) bool {
	for _, declared := range s.module.Resources {
		if declared.Count != nil && declared.Count.Range().Overlaps(expr.Range()) {
			return rowOf(declared).Kind == provider.Machine
		}
	}
	return false
}

func haveLikeMembers(groupType, otherType string) bool {
	p := table.PlatformOf(groupType)
	return groupType == otherType || p != nil && p == table.PlatformOf(otherType)
}

// listsMembers reports a data source that is taken to find the members, whatever it asks for.
func (r *Run) listsMembers(declared *module.Resource) bool {
	return slices.Contains(r.evaluator.listedBy, declared)
}

// listingPlatform is that of the groups whose members a type of data source lists, or nil.
func listingPlatform(dataSource string) *table.Platform {
	cloud := table.CloudOf(dataSource)
	if cloud == nil {
		return nil
	}
	for _, p := range cloud.Platforms {
		if slices.ContainsFunc(p.Listings, func(l table.Listing) bool { return l.Type == dataSource }) {
			return p
		}
	}
	return nil
}
