package flow

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// stateRestriction returns the states of existing instances that a data source omits, or nil. known is
// false if the result depends on an unknown value. For aws_instances:
//
//	instance_state_names = ["pending", "running", "stopping", "stopped"]   omits none
//	without that argument                                                  omits all but running
func (n *Node) stateRestriction() (restriction *Restriction, known bool) {
	if n.typeFacts == nil || n.typeFacts.Members == nil {
		return nil, true
	}
	members := n.typeFacts.Members
	requiredStates := members.Live
	allSelectorsKnown := true
	for _, selector := range n.stateSelectors(members) {
		if !selector.known {
			allSelectorsKnown = false
			continue
		}
		missing := slices.DeleteFunc(slices.Clone(requiredStates), func(required string) bool {
			return slices.ContainsFunc(selector.states, func(selected string) bool { return strings.EqualFold(selected, required) })
		})
		switch {
		case len(missing) == 0:
			continue
		case restriction == nil:
			restriction = &Restriction{Source: n, Default: selector.byDefault, Missing: missing, At: selector.at}
		default:
			restriction.Missing = appendNew(restriction.Missing, missing...)
		}
	}
	return restriction, allSelectorsKnown || restriction != nil // An unknown selector cannot bring back what another omits.
}

// stateSelector is an argument or filter block that selects instances by state. An instance must pass
// all selectors.
type stateSelector struct {
	states           []string
	at               hcl.Range
	byDefault, known bool
}

// stateSelectors returns the state argument or its default, and the filter blocks that select by state.
// A filter block does not replace the default.
func (n *Node) stateSelectors(members *provider.Members) []stateSelector {
	var out []stateSelector
	if stateArgument := members.States; stateArgument != "" {
		for _, site := range n.nonNullSites(stateArgument) {
			states, known := stringsOf(site.likelyValue())
			out = append(out, stateSelector{states: states, at: site.attribute.NameRange, known: known})
		}
	}

	emptyList := len(out) > 0 && out[0].known && len(out[0].states) == 0
	isUnset := len(out) == 0 || emptyList
	if len(members.Default) > 0 && isUnset {
		out = []stateSelector{{states: members.Default, at: n.resource.Block.DefRange(), byDefault: true, known: true}}
	}
	return append(out, n.stateFilterBlocks(members)...)
}

// stateFilterBlocks returns the filter blocks that select by state. members.Named has their names, such
// as instance-state-name.
func (n *Node) stateFilterBlocks(members *provider.Members) []stateSelector {
	blockType := members.Filter
	if blockType == "" {
		return nil
	}
	var out []stateSelector
	for _, b := range module.Blocks(n.resource.Block.Body, blockType) {
		for _, generated := range n.instance.blockInstances(n.iteratorEnv(), b.Dynamic) {
			name := generated.env.evaluate(n.instance.userDefaultsScope, argumentExpr(b.Body, "name"))
			if !slices.Contains(members.Named, textOf(name)) {
				continue
			}
			states, known := stringsOf(generated.env.evaluate(n.instance.userDefaultsScope, argumentExpr(b.Body, "values")))
			out = append(out, stateSelector{states: states, at: b.Range, known: known})
		}
	}
	return out
}

func stringsOf(v cty.Value) (out []string, known bool) {
	if !v.IsWhollyKnown() || v.IsNull() {
		return nil, false
	}
	if v.Type() == cty.String {
		return []string{v.AsString()}, true
	}
	if !v.CanIterateElements() {
		return nil, false
	}
	for it := v.ElementIterator(); it.Next(); {
		_, e := it.Element()
		out = append(out, textOf(e))
	}
	return out, true
}
