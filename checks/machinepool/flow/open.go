package flow

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Open is an unknown value that keeps the analysis from deciding whether a scaling group rolls. Either
// Argument or Function is set. An example is a launch template version that comes from a variable
// without a default.
type Open struct {
	// Argument is the address of a relevant argument whose value is unknown.
	Argument string
	// Function is a called function whose result is unknown.
	Function string
	// Inputs are the root module's variables without a default on which Argument depends.
	Inputs []string
}

// Open returns the unknown values that matter for a group and its launch templates: arguments that
// depend on an input without a default, and calls of unknown functions, such as a provider's.
func (n *Node) Open() []Open {
	out := append(n.unknownArguments(n.rolloutArguments()), n.unknownDynamicBlocks()...)
	templates, _ := n.Launches()
	for _, launchRef := range n.typeFacts.Launches {
		// On AWS, these are update_default_version and default_version.
		defaultVersionArguments := []string{launchRef.Moves, launchRef.MovingAttribute}
		for _, template := range templates {
			out = append(out, template.unknownArguments(defaultVersionArguments)...)
		}
	}
	return append(out, unknownFunctionCalls(n.instance.transitiveReferences(n.resource.Block.Body))...)
}

func unknownFunctionCalls(sources *Sources) []Open {
	var out []Open
	for _, f := range sources.unknownCalls {
		name := f.Name + "()"
		if !slices.ContainsFunc(out, func(o Open) bool { return o.Function == name }) {
			out = append(out, Open{Function: name})
		}
	}
	return out
}

// rolloutArguments returns the arguments whose values decide whether a change rolls the group. typeFacts,
// our table entry for the resource type, lists the ways in which it Rolls. Each way Needs certain
// arguments, blocks or provider features: an AWS group, for example, needs an instance_refresh block.
func (n *Node) rolloutArguments() []string {
	var out []string
	for _, effect := range n.typeFacts.Rolls {
		triggersArgument := effect.Listed // Its value names further arguments that start a rollout.
		out = appendNew(out, triggersArgument)
		for _, need := range effect.Needs {
			out = appendNew(out, need.Argument)
		}
	}
	for _, launchRef := range n.typeFacts.Launches {
		out = appendNew(out, launchRef.Version)
	}
	return out
}

// unknownArguments returns those of the arguments that depend on an input without a default, followed by
// the unknownFeatureFlags.
func (n *Node) unknownArguments(paths []string) []Open {
	var out []Open
	for _, path := range paths {
		if path == "" {
			continue // The resource type has no such argument.
		}
		for _, site := range n.argumentSites(path) {
			if inputs := site.inputsWithoutDefault(); len(inputs) > 0 {
				out = append(out, Open{Argument: n.address + "." + path, Inputs: inputs})
			}
		}
	}
	return append(out, n.unknownFeatureFlags()...)
}

// unknownDynamicBlocks returns the blocks that a rollout requires and whose for_each is unknown.
func (n *Node) unknownDynamicBlocks() []Open {
	var out []Open
	for _, effect := range n.typeFacts.Rolls {
		for _, need := range effect.Needs {
			for _, b := range module.Blocks(n.resource.Block.Body, need.Block) {
				if b.Dynamic == nil {
					continue
				}
				site := argumentSite{instance: n.instance, env: n.iteratorEnv(), expr: argumentExpr(b.Dynamic.Body, "for_each")}
				if inputs := site.inputsWithoutDefault(); len(inputs) > 0 {
					out = append(out, Open{Argument: n.address + "." + need.Block, Inputs: inputs})
				}
			}
		}
	}
	return out
}

// inputsWithoutDefault returns the inputs because of which the argument's value is unknown.
func (site argumentSite) inputsWithoutDefault() []string {
	if site.likelyValue().IsWhollyKnown() {
		return nil
	}
	return slices.DeleteFunc(site.instance.directReferences(site.expr).Inputs, func(name string) bool {
		v := site.instance.run.root.module.Variable(name)
		return v == nil || v.Default != nil
	})
}

// unknownFeatureFlags returns the flags in the provider's features block that a group needs to roll, and
// whose value is unknown.
func (n *Node) unknownFeatureFlags() []Open {
	config, configModule, known := n.providerConfig()
	if !known || config == nil || n.typeFacts.Kind != provider.Group {
		return nil
	}
	var out []Open
	for _, effect := range n.typeFacts.Rolls {
		for _, need := range effect.Needs {
			if need.Feature == "" {
				continue
			}
			const blockExists = Yes
			for _, site := range findArgumentSites(configModule, nil, config.Block.Body, featurePath(need), blockExists) {
				if inputs := site.inputsWithoutDefault(); len(inputs) > 0 {
					out = append(out, Open{Argument: "provider." + config.Address() + ".features." + need.Feature, Inputs: inputs})
				}
			}
		}
	}
	return out
}
