package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// WithStandIns evaluates the module again, to get provider IDs whose format can be checked. An ordinary run
// has none if, for example, the scaling group has `count = var.enabled ? 1 : 0` and the variable is unknown.
//
// The new run makes these assumptions, so its failures and its number of machines are not reliable:
//
//   - A block whose count or for_each is unknown has one stand-in instance.
//   - Each of several groups of the same platform holds the whole pool.
//   - The data sources in listedBy, from which the module makes its provider IDs, find all members.
func (r *Run) WithStandIns(listedBy []*module.Resource) *Run {
	e := r.evaluator.withEmptyCache()
	e.assumeUnknownBlocksExist = true
	e.assumedMemberListings = listedBy
	e.exhausted = r.evaluator.exhausted // whether the module has already exceeded the limits on evaluation
	return e.Start(r.Inputs, r.Cloud)
}

// wildcardKey is the key of a stand-in instance, which matches any lookup. UnknownMark is the character
// that stands for an unknown part of a text, so a module that reads the key learns nothing from it.
const wildcardKey = UnknownMark + UnknownMark

func wildcardElement(v cty.Value) (element cty.Value, found bool) {
	if !isKnownNonNull(v) || !v.Type().IsObjectType() || !v.Type().HasAttribute(wildcardKey) {
		return cty.DynamicVal, false
	}
	return v.GetAttr(wildcardKey), true
}

// wildcardInstance is the instance of a block whose for_each is unknown.
func wildcardInstance() instance {
	each := iterator(cty.UnknownVal(cty.String), cty.DynamicVal)
	return instance{key: wildcardKey, names: bind(emptyContext(), "each", each)}
}

// standInCount evaluates a count, assuming that an unknown condition enables the block.
func (s *scope) standInCount(expr hclsyntax.Expression) cty.Value {
	v := s.value(expr, emptyContext())
	if v.IsKnown() {
		return v
	}

	switch x := expr.(type) {
	case *hclsyntax.ParenthesesExpr:
		return s.standInCount(x.Expression)
	case *hclsyntax.ConditionalExpr:
		ifTrue, _ := AsInt(s.standInCount(x.TrueResult))
		ifFalse, _ := AsInt(s.standInCount(x.FalseResult))
		return cty.NumberIntVal(int64(max(ifTrue, ifFalse)))
	}
	if !s.countsMachines(expr) {
		return singleInstance.value
	}

	// An unknown number of machines is assumed to be the desired one.
	s.run.recordDependency(readsDesiredCount)
	return cty.NumberIntVal(int64(s.run.Cloud.Desired))
}

// countsMachines reports whether expr is part of the count of a single-machine resource.
func (s *scope) countsMachines(expr hclsyntax.Expression) bool {
	for _, declared := range s.module.Resources {
		if declared.Count != nil && declared.Count.Range().Overlaps(expr.Range()) {
			return typeFactsOf(declared).Kind == provider.Machine
		}
	}
	return false
}

// haveSamePlatform reports whether two resource types are simulated as the same kind of scaling group.
func haveSamePlatform(groupType, otherType string) bool {
	p := table.PlatformOf(groupType)
	return groupType == otherType || p != nil && p == table.PlatformOf(otherType)
}

// isAssumedToListMembers reports whether a data source is assumed to find the members, whatever its filters are.
func (r *Run) isAssumedToListMembers(declared *module.Resource) bool {
	return slices.Contains(r.evaluator.assumedMemberListings, declared)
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
