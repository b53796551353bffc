package flow

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// letterCases are the capitalizations in which a module may write a cloud's state names.
var letterCases = []func(string) string{
	func(s string) string { return s },
	strings.ToLower,
	strings.ToUpper,
	func(s string) string { return strings.ToUpper(s[:1]) + strings.ToLower(s[1:]) },
}

// rejectedStates returns the states of existing cloud instances that the condition of a for expression
// drops, if the attribute at path holds the state. It tries the condition with each of the cloud's state
// names. For `o.state != "stopped"` and the path o.state, it returns STOPPED on a cloud that spells it so.
//
// A condition that drops even running instances tests something else, or expects another
// capitalization, so it does not count.
func (f *filter) rejectedStates(path []string, s provider.States) []string {
	for _, toCase := range letterCases {
		passes := func(state string) (bool, bool) { return f.keepsElementWith(path, cty.StringVal(toCase(state))) }
		if passed, known := passes(s.Running); !known || !passed {
			continue
		}
		var out []string
		for _, state := range s.Live {
			if passed, known := passes(state); known && !passed {
				out = append(out, state)
			}
		}
		if len(out) > 0 {
			return out
		}
	}
	return nil
}

var healthFlagNames = []string{"healthy", "ready", "running", "is_running", "is_healthy", "in_service", "active"}

// dropsUnhealthy reports whether the attribute at path holds an instance's health, as a flag or as a word,
// and the filter keeps only the healthy ones.
func (f *filter) dropsUnhealthy(path []string) bool {
	if slices.Contains(healthFlagNames, path[len(path)-1]) && f.keepsOnlyFirst(path, cty.True, cty.False) {
		return true
	}
	return slices.ContainsFunc(letterCases, func(toCase func(string) string) bool {
		return f.keepsOnlyFirst(path, cty.StringVal(toCase("healthy")), cty.StringVal(toCase("unhealthy")))
	})
}

// keepsOnlyFirst reports whether the filter keeps an element with the first value at path, and drops one with the second.
func (f *filter) keepsOnlyFirst(path []string, first, second cty.Value) bool {
	if kept, known := f.keepsElementWith(path, first); !known || !kept {
		return false
	}
	kept, known := f.keepsElementWith(path, second)
	return known && !kept
}

// statesMissingFromContainsList handles a filter that keeps the instances of another list:
//
//	[for id in data.aws_instances.all.ids : id if contains(local.up, id)]
//
// It returns the states that are lost. The other list may join the results of several queries, each of
// which is a listing.
func (f *filter) statesMissingFromContainsList() []string {
	call, ok := stripParentheses(f.cond).(*hclsyntax.FunctionCallExpr)
	if !ok || call.Name != "contains" || len(call.Args) != 2 {
		return nil
	}
	listings := f.instance.taintsOf(f.env, call.Args[0]).listings
	if len(listings) == 0 {
		return nil
	}
	if f.negated { // The filter drops the instances of the other list instead.
		return statesSelectedByAny(listings)
	}
	return statesOmittedByAll(listings)
}

func statesSelectedByAny(listings []listing) []string {
	var selected []string
	for _, listed := range listings {
		selected = appendNew(selected, listed.selectedStates()...)
	}
	return selected
}

func statesOmittedByAll(listings []listing) []string {
	common, _ := listings[0].excludedStates()
	for _, listed := range listings[1:] {
		omitted, _ := listed.excludedStates()
		common = slices.DeleteFunc(common, func(state string) bool { return !slices.Contains(omitted, state) })
	}
	return common
}

// selectedStates returns the states of existing instances that the listing keeps. It returns nil unless
// the listing is known to select by state.
func (listed listing) selectedStates() []string {
	omitted, unknown := listed.excludedStates()
	if unknown || len(omitted) == 0 {
		return nil
	}
	var live []string
	for _, source := range listed.dataSources {
		if source.typeFacts != nil && source.typeFacts.Members != nil {
			live = appendNew(live, source.typeFacts.Members.Live...)
		}
	}
	return slices.DeleteFunc(slices.Clone(live), func(state string) bool { return slices.Contains(omitted, state) })
}
