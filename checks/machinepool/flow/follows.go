package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// followsVersion judges the version that a group selects.
func (n *Node) followsVersion(l provider.LaunchReference, target *Node) (c Certainty, why string, at hcl.Range) {
	places := n.set(l.Version)
	if len(places) == 0 {
		return n.followsMoving(l, target, "no version", n.RangeOf(splitPath(l.Version)[0]))
	}
	p := places[0]
	at = p.attribute.NameRange
	if v := p.settled(); v.IsWhollyKnown() {
		text := textOf(v)
		switch {
		case l.Resolved && n.holdsBack(l.Version):
			return No, n.address + "." + l.Version + " is under ignore_changes", n.ignoredRange()
		case slices.Contains(l.Latest, text):
			return Yes, "", at
		case slices.Contains(l.Moving, text):
			return n.followsMoving(l, target, "version "+text, at)
		}
		return No, n.address + " stays at version " + text + " of " + target.address, at
	}
	return n.followsAttribute(l, p, target)
}

// followsAttribute judges a version that is read from the launch resource.
func (n *Node) followsAttribute(l provider.LaunchReference, p place, target *Node) (Certainty, string, hcl.Range) {
	at := p.attribute.NameRange
	for _, o := range p.instance.eval(p.env, p.expr).at(p.rest...).origins {
		switch {
		case o.node != target:
			continue
		case n.holdsBack(l.Version) && o.Attribute == l.LatestAttribute:
			return No, n.address + "." + l.Version + " is under ignore_changes", n.ignoredRange()
		case o.Attribute == l.LatestAttribute:
			return Yes, "", at
		case o.Attribute == l.MovingAttribute:
			return n.followsMoving(l, target, "the default version", at)
		}
	}
	return Maybe, "", at
}

// followsMoving judges the default version: somebody must move it.
func (n *Node) followsMoving(l provider.LaunchReference, target *Node, what string, at hcl.Range) (Certainty, string, hcl.Range) {
	c := No
	for _, p := range target.set(l.Moves) {
		if v := p.settled(); !v.IsWhollyKnown() {
			c = max(c, Maybe)
		} else if textOf(v) == "true" {
			c = Yes
		}
	}
	for _, p := range target.set(l.MovingAttribute) {
		if v := p.settled(); !v.IsWhollyKnown() {
			c = max(c, Maybe)
		}
	}
	if c != No {
		return c, "", at
	}
	return No, n.address + " takes " + what + " of " + target.address + ", which is never updated (" + l.Moves + " is not true)", at
}
