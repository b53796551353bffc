package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/ternary"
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
	effect   provider.Effect
	lastStep Step
}

func (n *Node) rollTriggers() []rollTrigger {
	if n.cachedRolls == nil {
		n.cachedRolls = n.findRollTriggers()
	}
	return n.cachedRolls
}

func (n *Node) findRollTriggers() []rollTrigger {
	header := n.resource.Block.DefRange()
	out := []rollTrigger{
		{taint: n.Replacement(), cause: Replaced, lastStep: Step{Text: "Terraform deletes the old instances and creates new ones", Range: header, Kind: Effect}},
		{taint: n.countTaint(), cause: Counted, lastStep: Step{Text: "count or for_each makes Terraform create or destroy the resource", Range: n.repetitionRange(), Kind: Effect}},
	}
	for _, e := range n.typeFacts.Rolls {
		out = append(out, rollTrigger{taint: n.effectTaint(e).atMost(n.factsCertainty), cause: Rolled, effect: e, lastStep: Step{Text: e.Name, Range: n.RangeOf(e.At), Kind: Effect}})
	}
	return out
}

// keepsMembers returns how certain it is that the rollout e only restarts members or updates them in
// place when the input with this bit changes. Some clouds apply certain arguments of a new launch
// template to the running members. e.Spares lists those, and is nil on other clouds.
func (n *Node) keepsMembers(e provider.Effect, bit inputSet) Certainty {
	if e.Restart {
		return Yes
	}
	launches, _ := n.Launches()
	oneLaunch := len(launches) == 1 && !launches[0].resource.Repeated()
	if e.Spares == nil || !oneLaunch {
		return No
	}
	changesOtherArguments := launches[0].updateTaintExcept(e.Spares.Arguments).certainty(bit)
	if changesOtherArguments != No {
		return No
	}
	return n.meetsAllConditions(e.Spares.Needs)
}

// updatesLive returns how certain it is that members adopt a change of the input without even a
// restart. e.Spares.Live holds the conditions for that.
func (n *Node) updatesLive(e provider.Effect, bit inputSet) Certainty {
	if e.Spares == nil || len(e.Spares.Live) == 0 {
		return No
	}
	launches, complete := n.Launches()
	if len(launches) == 0 {
		return No
	}
	out := n.meetsAllConditions(e.Spares.Live)
	if !complete {
		out = min(out, Maybe)
	}
	for _, l := range launches {
		needsRestart := l.updateTaintExcept(e.Spares.Arguments).certainty(bit)
		out = min(out, ternary.Not(needsRestart))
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

// CreatesFirst reports whether n has create_before_destroy. Terraform extends that setting to
// everything that a resource depends on. In that case, inheritedFrom is the dependent resource.
func (v *View) CreatesFirst(n *Node) (first bool, inheritedFrom *Node) {
	if n.createsFirst() {
		return true, nil
	}
	for _, other := range v.nodes {
		if other.createsFirst() && other.dependsOn(n) {
			return true, other
		}
	}
	return false, nil
}

func (n *Node) createsFirst() bool {
	x := n.resource.Lifecycle.CreateBeforeDestroy
	if x == nil {
		return false
	}
	return textOf(n.instance.fixedInputsScope.Value(x, nil)) == "true"
}

func (n *Node) dependsOn(target *Node) bool {
	return slices.Contains(n.Behind(), target)
}
