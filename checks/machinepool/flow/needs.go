package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// MeetsAll returns how certain it is that a resource meets all conditions for an effect
// such as a rollout. Each Need demands one thing: a provider version, the presence or absence of a
// block, a feature flag of the provider, or a value of an argument.
//
// For example, an Auto Scaling group rolls only if it has an instance_refresh block. As No < Maybe < Yes,
// min combines certainties as "and", and max as "or".
func MeetsAll(needs []provider.Need, meets func(provider.Need) Certainty) Certainty {
	out := Yes
	for _, need := range needs {
		met := meets(need)
		effectMayOccurAnyway := need.Unknown
		if met == No && effectMayOccurAnyway {
			met = Maybe
		}
		out = min(out, met)
	}
	return out
}

func (n *Node) providerVersionWithin(need provider.Need) Certainty {
	all, some := n.providerVersions.Within(need.Since, need.Until)
	switch {
	case all:
		return Yes
	case some:
		return Maybe
	}
	return No
}

// Meets returns how certain it is that the resource meets one condition.
func (n *Node) Meets(need provider.Need) Certainty {
	switch {
	case need.Since != 0, need.Until != 0:
		return n.providerVersionWithin(need)
	case need.Block != "":
		return n.hasBlock(need.Block)
	case need.Without != "":
		return Not(n.hasBlock(need.Without))
	case need.Feature != "":
		return n.featureEnabled(need)
	}
	return hasOneOfValues(n.argumentSites(need.Argument), need.In, need.Default)
}

// hasBlock returns how certain it is that the resource has a nested block. A dynamic block that users
// must first enable counts as absent.
func (n *Node) hasBlock(name string) Certainty {
	out := No
	for _, b := range module.Blocks(n.resource.Block.Body, name) {
		if b.Dynamic == nil {
			return Yes
		}
		forEach := argumentExpr(b.Dynamic.Body, "for_each")
		hasElements := n.instance.hasElements(n.iteratorEnv(), forEach)
		absentByDefault := hasElements == Maybe && n.isEmptyByDefault(forEach)
		if !absentByDefault {
			out = max(out, hasElements)
		}
	}
	return out
}

// isEmptyByDefault reports whether a list is empty when user variables have their defaults.
func (n *Node) isEmptyByDefault(list hclsyntax.Expression) bool {
	count, known := lengthOf(n.iteratorEnv().evaluate(n.instance.userDefaultsScope, list))
	return known && count == 0
}

// hasOneOfValues returns how certain it is that an argument has one of the wanted values, assuming the
// defaults of user variables. defaultValue applies if the argument is absent. sites are the places where it
// is written, of which a repeated block has several.
func hasOneOfValues(sites []argumentSite, want []string, defaultValue string) Certainty {
	out := No
	isSet := false
	for _, site := range sites {
		c, present := site.isOneOf(want)
		if present {
			isSet = true
			out = max(out, min(c, site.blockExists))
		}
	}
	switch {
	case isSet:
		return out
	case defaultValue == "": // The provider's default is not known.
		return Maybe
	case slices.Contains(want, defaultValue):
		return Yes
	}
	return No
}

func (site argumentSite) isOneOf(want []string) (c Certainty, present bool) {
	v := site.likelyValue()
	switch {
	case !v.IsWhollyKnown():
		return Maybe, true
	case v.IsNull():
		return No, false
	}
	return ifElse(slices.Contains(want, textOf(v)), Yes, No), true
}

// stringList returns the strings of a list argument. complete is false if some are unknown.
func (n *Node) stringList(path string) (out []string, complete bool) {
	if path == "" {
		return nil, true
	}
	complete = true
	for _, site := range n.argumentSites(path) {
		v := site.likelyValue()
		if !v.IsKnown() {
			complete = false
			continue
		}
		if v.IsNull() || !v.CanIterateElements() {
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
