package flow

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Address returns the resource's address, including its module path.
func (n *Node) Address() string { return n.address }

// Resource returns the resource's declaration.
func (n *Node) Resource() *module.Resource { return n.resource }

// Row returns the facts about the resource's type, or nil for an unknown type.
func (n *Node) Row() *provider.Row { return n.typeFacts }

// Trust returns how reliable Row is: Yes, Maybe for an unverified row or another provider, or No for an
// unknown type.
func (n *Node) Trust() Certainty { return n.factsCertainty }

// Kind of the resource; Other for unknown types.
func (n *Node) Kind() provider.Kind {
	if n.typeFacts == nil {
		return provider.Other
	}
	return n.typeFacts.Kind
}

// Written returns the taint of an argument, even if ignore_changes covers it.
func (n *Node) Written(path string) Taint { return taintAtPath(n.writtenArguments(), path) }

// Steps returns the dependency path, source first. It is empty in a view of several sources.
func (t Taint) Steps() []Step { return t.dependencyPath.steps() }

// Forms returns the encodings in which the value holds the bootstrap payload.
func (t Taint) Forms() Form { return t.payloadEncodings }

// Without returns the taint of all arguments except path and those in ignore_changes.
func (n *Node) Without(path string) Taint {
	if path == "" {
		return n.effectiveArguments().totalTaint()
	}
	return withoutPath(n.effectiveArguments(), splitPath(path)).totalTaint()
}

// Arguments lists the written arguments and nested blocks, sorted.
func (n *Node) Arguments() []string { return slices.Sorted(maps.Keys(n.writtenArguments().fields)) }

// Known reports whether the table knows the type of the resource.
func (n *Node) Known() bool { return n.typeFacts != nil }

// Managed reports a managed resource.
func (n *Node) Managed() bool { return n.resource.Mode == module.Managed }
