package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Cause says how a change replaces the members (instances) of a scaling group.
type Cause int8

// The causes.
const (
	// Rolled means that the group's own mechanism, such as an instance refresh, rolls the members.
	Rolled Cause = iota
	// Replaced means that the group is replaced together with its members.
	Replaced
	// Counted means that count or for_each removes or adds the group.
	Counted
)

// rollTrigger is one way in which a group rolls. Its taint holds the inputs that set it off.
type rollTrigger struct {
	taint Taint
	cause Cause
	// effect is the entry in the table of resource types. It is set only for the cause Rolled.
	effect provider.Effect
	// lastStep ends the chain from the input to the effect, which a finding shows.
	lastStep Step
}

func (n *Node) rollTriggers() []rollTrigger {
	if n.cachedRolls == nil {
		n.cachedRolls = n.findRollTriggers()
	}
	return n.cachedRolls
}

// findRollTriggers lists the two ways in which Terraform replaces any resource, and then the rollouts of
// this type of group, such as an instance refresh.
func (n *Node) findRollTriggers() []rollTrigger {
	header := n.resource.Block.DefRange()
	out := []rollTrigger{
		{taint: n.Replacement(), cause: Replaced, lastStep: Step{Text: "Terraform deletes the old instances and creates new ones", Range: header, Kind: Effect}},
		{taint: n.countTaint(), cause: Counted, lastStep: Step{Text: "count or for_each makes Terraform create or destroy the resource", Range: n.repetitionRange(), Kind: Effect}},
	}
	for _, rollout := range n.typeFacts.Rolls {
		out = append(out, rollTrigger{taint: n.effectTaint(rollout).atMost(n.factsCertainty), cause: Rolled, effect: rollout, lastStep: Step{Text: rollout.Name, Range: n.RangeOf(rollout.At), Kind: Effect}})
	}
	return out
}

// countTaint returns the taint of count and for_each, with a step for them in the dependency path.
func (n *Node) countTaint() Taint {
	return n.Presence().withStep(func() Step { return Step{Text: n.address + "." + n.repetitionName(), Range: n.repetitionRange()} })
}

func (n *Node) repetitionName() string {
	if n.resource.ForEach != nil {
		return "for_each"
	}
	return "count"
}

func (n *Node) repetitionRange() hcl.Range {
	for _, x := range []string{"for_each", "count"} {
		if a := n.resource.Block.Body.Attributes[x]; a != nil {
			return a.NameRange
		}
	}
	return n.resource.Block.DefRange()
}

// RangeOf returns the position of a block or argument, or that of the resource if it is absent.
func (n *Node) RangeOf(name string) hcl.Range {
	if a := n.resource.Block.Body.Attributes[name]; a != nil {
		return a.NameRange
	}
	for _, b := range n.resource.Block.Body.Blocks {
		generates := b.Type == "dynamic" && slices.Contains(b.Labels, name)
		if b.Type == name || generates {
			return b.DefRange()
		}
	}
	return n.resource.Block.DefRange()
}
