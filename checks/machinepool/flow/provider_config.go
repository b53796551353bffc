package flow

import (
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// ProviderTaint returns the inputs on which an argument of the resource's provider block depends.
func (n *Node) ProviderTaint(path string) Taint {
	config, i, _ := n.providerConfig()
	if config == nil {
		return Taint{}
	}
	address := i.addressPrefix + "provider." + config.Address()
	arguments := i.evalBody(nil, config.Block.Body, address, nil)
	return taintAtPath(arguments, path)
}

// ProviderBlock is the configuration that the resource uses, nil without one.
func (n *Node) ProviderBlock() *hclsyntax.Block {
	config, _, _ := n.providerConfig()
	if config == nil {
		return nil
	}
	return config.Block
}

// featureEnabled returns how certain it is that a flag in the provider's features block is true.
func (n *Node) featureEnabled(need provider.Need) Certainty {
	config, i, known := n.providerConfig()
	switch {
	case !known:
		return Maybe
	case config == nil:
		return ifElse(need.Default == "true", Yes, No)
	}
	const blockExists = Yes
	flag := findArgumentSites(i, nil, config.Block.Body, featurePath(need), blockExists)
	return hasOneOfValues(flag, []string{"true"}, need.Default)
}

func featurePath(need provider.Need) []string {
	return append([]string{"features"}, splitPath(need.Feature)...)
}

// providerConfig returns the provider block that configures the resource, from its module or a caller.
// config is nil if there is none. known is false if an alias cannot be resolved.
func (n *Node) providerConfig() (config *module.Provider, where *moduleInstance, known bool) {
	name := n.resource.Provider
	if name == "" {
		name, _, _ = strings.Cut(n.resource.Type, "_") // aws_instance uses aws
	}
	for i := n.instance; i != nil; i = i.parent {
		if p := i.module.Provider(name); p != nil {
			return p, i, true
		}
		if i.parent == nil {
			break
		}
		switch {
		case i.call.Providers != nil: // providers = { aws = aws.west }
			name = i.call.Providers[name]
			if name == "" {
				return nil, nil, false
			}
		case hasProviderAlias(name):
			return nil, nil, false // A module does not inherit an aliased configuration.
		}
	}
	return nil, nil, !hasProviderAlias(name)
}

// hasProviderAlias is true for aws.west, and false for aws.
func hasProviderAlias(name string) bool { return strings.Contains(name, ".") }
