package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Cause says in which way members roll.
type Cause int8

// The causes.
const (
	// Rolled: the group's own mechanism reaches its members.
	Rolled Cause = iota
	// Replaced: the group is replaced and its members with it.
	Replaced
	// Counted: count or for_each removes or adds the group.
	Counted
)

// roll is one way in which a change reaches the members of a group.
type roll struct {
	taint Taint
	cause Cause
	// effect of the table; the zero effect for replacement and count.
	effect provider.Effect
	// end is the last step of a proof.
	end Step
}

// rolls lists the ways of a group or single machine.
func (n *Node) rolls() []roll {
	if n.ways == nil {
		n.ways = n.findRolls()
	}
	return n.ways
}

func (n *Node) findRolls() []roll {
	header := n.resource.Block.DefRange()
	out := []roll{
		{taint: n.Replacement(), cause: Replaced, end: Step{Text: "replacement", Range: header, Kind: Effect}},
		{taint: n.countTaint(), cause: Counted, end: Step{Text: "instances of the resource are created or destroyed", Range: n.repetitionRange(), Kind: Effect}},
	}
	for _, e := range n.row.Rolls {
		out = append(out, roll{taint: n.effect(e).limit(n.trust), cause: Rolled, effect: e, end: Step{Text: e.Name, Range: n.RangeOf(e.At), Kind: Effect}})
	}
	return out
}

// keeps is how certain an effect leaves the members in place when the source changes.
func (n *Node) keeps(e provider.Effect, bit uint64) Certainty {
	if e.Restart {
		return Yes
	}
	launches, _ := n.Launches()
	oneLaunch := len(launches) == 1 && !launches[0].resource.Repeated()
	if e.Spares == nil || !oneLaunch {
		return No
	}
	if launches[0].update(e.Spares.Arguments).of(bit) != No {
		return No
	}
	return n.holds(e.Spares.Needs)
}

// updatesLive is how certain members take over a change of the source while they run.
func (n *Node) updatesLive(e provider.Effect, bit uint64) Certainty {
	if e.Spares == nil || len(e.Spares.Live) == 0 {
		return No
	}
	launches, complete := n.Launches()
	if len(launches) == 0 {
		return No
	}
	out := n.holds(e.Spares.Live)
	if !complete {
		out = min(out, Maybe)
	}
	for _, l := range launches {
		out = min(out, Yes-l.update(e.Spares.Arguments).of(bit))
	}
	return out
}

// countTaint is the taint of count and for_each, with their place in the proof.
func (n *Node) countTaint() Taint {
	return n.Presence().via(func() Step { return Step{Text: n.address + "." + n.repetitionName(), Range: n.repetitionRange()} })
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

// RangeOf is where a block or argument of the resource stands, else the
// resource itself.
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

// CreatesFirst reports whether a replacement is created before the old resource
// goes. heir is the resource that hands this down: the runtimes extend
// create_before_destroy to everything that a resource depends on.
func (v *View) CreatesFirst(n *Node) (first bool, heir *Node) {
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
	return textOf(n.instance.strict.Value(x, nil)) == "true"
}

// dependsOn follows references of a resource, through other resources.
func (n *Node) dependsOn(target *Node) bool {
	return slices.Contains(n.Behind(), target)
}
