package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// holds is how certain all needs hold.
func (n *Node) holds(needs []provider.Need) Certainty {
	out := Yes
	for _, need := range needs {
		c := n.need(need)
		if c == No && need.Unknown {
			c = Maybe
		}
		out = min(out, c)
	}
	return out
}

func (n *Node) releaseWithin(need provider.Need) Certainty {
	all, some := n.release.Within(need.Since, need.Until)
	switch {
	case all:
		return Yes
	case some:
		return Maybe
	}
	return No
}

func (n *Node) need(need provider.Need) Certainty {
	switch {
	case need.Since != 0, need.Until != 0:
		return n.releaseWithin(need)
	case need.Block != "":
		return n.hasBlock(need.Block)
	case need.Without != "":
		return Yes - n.hasBlock(need.Without)
	case need.Feature != "":
		return n.feature(need)
	}
	return decide(n.places(need.Argument), need.In, need.Default)
}

func (n *Node) hasBlock(name string) Certainty {
	out := No
	for _, b := range module.Blocks(n.resource.Block.Body, name) {
		if b.Dynamic == nil {
			return Yes
		}
		forEach := expressionOf(b.Dynamic.Body, "for_each")
		if some := n.instance.someElements(n.bound(), forEach); some != Maybe || !n.usuallyEmpty(forEach) {
			out = max(out, some)
		}
	}
	return out
}

// usuallyEmpty reports a list that is empty with user variables at their
// defaults.
func (n *Node) usuallyEmpty(list hclsyntax.Expression) bool {
	count, known := lengthOf(n.bound().evaluate(n.instance.likely, list))
	return known && count == 0
}

// decide compares an argument with the values that are wanted. Where user
// variables decide, their defaults do.
func decide(places []place, want []string, def string) Certainty {
	out := No
	seen := false
	for _, p := range places {
		c, present := p.oneOf(want)
		if present {
			seen = true
			out = max(out, min(c, p.sure))
		}
	}
	switch {
	case seen:
		return out
	case def == "":
		return Maybe
	case slices.Contains(want, def):
		return Yes
	}
	return No
}

func (p place) oneOf(want []string) (c Certainty, present bool) {
	v := p.settled()
	switch {
	case !v.IsWhollyKnown():
		return Maybe, true
	case v.IsNull():
		return No, false
	}
	return pick(slices.Contains(want, textOf(v)), Yes, No), true
}

// listed returns the strings of a list argument; complete is false when there
// may be others.
func (n *Node) listed(path string) (out []string, complete bool) {
	if path == "" {
		return nil, true
	}
	complete = true
	for _, p := range n.places(path) {
		v := p.settled()
		if !v.IsKnown() || v.IsNull() || !v.CanIterateElements() {
			complete = complete && v.IsKnown()
			continue
		}
		for it := v.ElementIterator(); it.Next(); {
			_, e := it.Element()
			out = append(out, textOf(e))
			complete = complete && e.IsKnown()
		}
	}
	return out, complete
}

// Meets is how certain the resource meets a need of the table.
func (n *Node) Meets(need provider.Need) Certainty { return n.need(need) }
