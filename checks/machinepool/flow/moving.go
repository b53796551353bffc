package flow

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Moving is a pseudo-input that the analysis tracks for values that change although no real input does,
// such as the newest image. Only the view Of(Moving) tracks it. The first step of a dependency path
// names the value.
const Moving = "a value that changes by itself"

// MayMove reports whether the resource's type has a value that can change by itself: an attribute
// listed in Moves, or a template version alias that the cloud resolves to a number. It evaluates
// nothing.
func (n *Node) MayMove() bool {
	if n.typeFacts == nil {
		return false
	}
	return len(n.typeFacts.Moves) > 0 || slices.ContainsFunc(n.typeFacts.Launches, func(launchRef provider.LaunchReference) bool { return launchRef.Resolved })
}

// selfChangeTaint makes an attribute depend on the pseudo-input Moving if it changes although no
// argument does. For example, the id of a data source aws_ami with most_recent = true changes when a new
// image is published, so any later apply may roll the nodes. typeFacts.Moves lists such attributes.
func (n *Node) selfChangeTaint(attribute string) Taint {
	if n.typeFacts == nil {
		return Taint{}
	}
	if n.instance.run.trackedInputBits[Moving] == 0 {
		return Taint{}
	}
	var t Taint
	for _, m := range n.typeFacts.Moves {
		if slices.Contains(m.Attributes, attribute) {
			origin := Step{Text: m.What + " (" + n.address + ")", Range: n.resource.Block.DefRange()}
			// factsCertainty is only Maybe if typeFacts is not verified for this version of the provider.
			certainty := min(n.factsCertainty, n.meetsMoveConditions(m)) // No < Maybe < Yes
			t = join(t, n.newMovingTaint(origin).atMost(certainty))
		}
	}
	return t
}

// newMovingTaint returns a certain dependency on Moving. A Taint has one bit for each tracked input.
func (n *Node) newMovingTaint(origin Step) Taint {
	bit := n.instance.run.trackedInputBits[Moving]
	if bit == 0 {
		return Taint{}
	}
	return Taint{yes: bit, dependencyPath: &stepChain{Step: origin}}
}

// meetsMoveConditions returns how certain it is that a lookup can find something else tomorrow, in the
// way that m describes. It cannot if an argument or a filter pins it to one result.
func (n *Node) meetsMoveConditions(m provider.Move) Certainty {
	pinningArgument, requiredArgument := m.Without, m.With
	isSet := func(argument string) bool { return len(n.nonNullSites(argument)) > 0 }
	switch {
	case pinningArgument != "" && isSet(pinningArgument):
		return No
	case requiredArgument != "" && !isSet(requiredArgument):
		return No
	case len(m.Containing) > 0 && !anyContains(n.nonNullSites(requiredArgument), m.Containing):
		return No // For example, an SSM parameter moves only if its name has a part such as /latest/.
	case n.hasExactFilter(m.ExactFilters):
		return No
	}
	return MeetsAll(m.Needs, n.Meets) // such as most_recent = true
}

// hasExactFilter reports whether a filter block has one of the names and no wildcard in its values.
func (n *Node) hasExactFilter(names []string) bool {
	for _, block := range module.Blocks(n.resource.Block.Body, "filter") {
		for _, generated := range n.instance.blockInstances(n.iteratorEnv(), block.Dynamic) {
			name := findArgumentSites(n.instance, generated.env, block.Body, []string{"name"}, generated.exists)
			values := findArgumentSites(n.instance, generated.env, block.Body, []string{"values"}, generated.exists)
			const noDefault = ""
			if hasOneOfValues(name, names, noDefault) == Yes && !anyContains(values, []string{"*", "?"}) {
				return true
			}
		}
	}
	return false
}

// anyContains reports whether the known text of any argument contains one of the parts.
func anyContains(sites []argumentSite, parts []string) bool {
	for _, site := range sites {
		text := site.knownText()
		if slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) }) {
			return true
		}
	}
	return false
}
