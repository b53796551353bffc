package flow

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Moving is the source of values that change although no input does, such as the
// newest image. Only the view Of(Moving) follows it. The first step of a proof says
// what moves.
const Moving = "a value that changes by itself"

// MayMove reports whether the table knows a way in which the resource starts the
// source Moving. It evaluates nothing.
func (n *Node) MayMove() bool {
	if n.row == nil {
		return false
	}
	return len(n.row.Moves) > 0 || slices.ContainsFunc(n.row.Launches, func(l provider.LaunchReference) bool { return l.Resolved })
}

// moving is the taint of an attribute that changes although no argument does.
func (n *Node) moving(attribute string) Taint {
	if n.row == nil || n.instance.run.bits[Moving] == 0 {
		return Taint{}
	}
	var t Taint
	for _, m := range n.row.Moves {
		if slices.Contains(m.Attributes, attribute) {
			origin := Step{Text: m.What + " (" + n.address + ")", Range: n.resource.Block.DefRange()}
			t = join(t, n.startMoving(origin).limit(min(n.trust, n.moves(m))))
		}
	}
	return t
}

func (n *Node) startMoving(origin Step) Taint {
	bit := n.instance.run.bits[Moving]
	if bit == 0 {
		return Taint{}
	}
	return Taint{yes: bit, trail: &trail{Step: origin}}
}

// moves is how certain the conditions of a move hold.
func (n *Node) moves(m provider.Move) Certainty {
	switch {
	case m.Without != "" && len(n.set(m.Without)) > 0:
		return No
	case m.With != "" && len(n.set(m.With)) == 0:
		return No
	case len(m.Containing) > 0 && !anyContains(n.set(m.With), m.Containing):
		return No
	case n.hasExactFilter(m.ExactFilters):
		return No
	}
	return n.holds(m.Needs)
}

// hasExactFilter reports a filter block with one of the names and without a wildcard.
func (n *Node) hasExactFilter(names []string) bool {
	for _, block := range module.Blocks(n.resource.Block.Body, "filter") {
		for _, turn := range n.instance.turns(n.bound(), block.Dynamic) {
			name := findPlaces(n.instance, turn.env, block.Body, []string{"name"}, turn.sure)
			values := findPlaces(n.instance, turn.env, block.Body, []string{"values"}, turn.sure)
			if decide(name, names, "") == Yes && !anyContains(values, []string{"*", "?"}) {
				return true
			}
		}
	}
	return false
}

// anyContains reports whether the text at one of the places contains one of the parts.
func anyContains(places []place, parts []string) bool {
	for _, p := range places {
		text := p.knownText()
		if slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) }) {
			return true
		}
	}
	return false
}

// resolved is what a version such as "$Latest" follows where the cloud stores the
// number behind it: every apply then sends the version of that moment.
func (n *Node) resolved(path string) Taint {
	var t Taint
	for _, l := range n.row.Launches {
		if !l.Resolved || l.Version != path || n.Ignores(path) {
			continue
		}
		for _, p := range n.set(path) {
			t = join(t, n.resolvedAt(l, p))
		}
	}
	return t
}

func (n *Node) resolvedAt(l provider.LaunchReference, p place) Taint {
	var attribute string
	alias := textOf(p.settled())
	switch {
	case slices.Contains(l.Latest, alias):
		attribute = l.LatestAttribute
	case slices.Contains(l.Moving, alias):
		attribute = l.MovingAttribute
	default:
		return Taint{}
	}
	// Someone else may add a version to the template too.
	t := n.startMoving(Step{Text: "the template version " + alias, Range: p.expr.Range()})
	templates, _ := n.Launches()
	for _, template := range templates {
		t = join(t, template.attribute(attribute).total())
	}
	return t.limit(p.sure).via(func() Step {
		return Step{Text: n.address + "." + l.Version, Range: p.attribute.NameRange}
	})
}
