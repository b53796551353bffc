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

// rejectedStates returns the states of existing instances that the filter drops when it reads them at
// path. The result is empty unless the filter keeps the running state in the same capitalization.
//
// For the condition o.state != "stopped" and the path o.state, it returns STOPPED on a cloud that
// spells it so.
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

// dropsUnhealthy reports whether the attribute at path is a health flag, and the filter drops instances
// for which it is false.
func (f *filter) dropsUnhealthy(path []string) bool {
	if !slices.Contains(healthFlagNames, path[len(path)-1]) {
		return false
	}
	if kept, known := f.keepsElementWith(path, cty.True); !known || !kept {
		return false
	}
	kept, known := f.keepsElementWith(path, cty.False)
	return known && !kept
}

// statesMissingFromContainsList handles a filter that keeps the instances of another list:
//
//	[for id in data.aws_instances.all.ids : id if contains(local.up, id)]
//
// It returns the states that this other list lacks. If the list joins several listings, those are the
// states that all of them omit. A negated filter drops the other list's instances instead, so the result
// is the states that this list selects.
func (f *filter) statesMissingFromContainsList() []string {
	call, ok := stripParentheses(f.cond).(*hclsyntax.FunctionCallExpr)
	if !ok || call.Name != "contains" || len(call.Args) != 2 {
		return nil
	}
	listings := f.instance.eval(f.env, call.Args[0]).listings
	if len(listings) == 0 {
		return nil
	}
	var out []string
	if f.negated {
		for _, listed := range listings {
			out = appendNew(out, listed.selectedStates()...)
		}
		return out
	}
	for n, listed := range listings {
		omitted, _ := listed.excludedStates()
		if n == 0 {
			out = omitted
			continue
		}
		out = slices.DeleteFunc(out, func(w string) bool { return !slices.Contains(omitted, w) })
	}
	return out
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
