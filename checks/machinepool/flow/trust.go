package flow

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/constraint"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// lookUpType finds the built-in facts about the resource's type. It sets n.factsCertainty to Yes only
// if they are verified, and were written for the module's provider and one of the major versions that
// it allows.
func (n *Node) lookUpType() {
	table := n.instance.run.table
	var file *provider.File
	switch n.resource.Mode {
	case module.DataRead:
		n.typeFacts, file = table.DataSource(n.resource.Type)
	case module.Managed:
		n.typeFacts, file = table.Resource(n.resource.Type)
	}
	if n.typeFacts == nil {
		return
	}
	name, source, versions := n.requirements()
	n.providerFacts, n.providerVersions = file, file.Release(strings.Join(versions, ", "))
	if len(n.providerVersions.Majors) == 0 && constraint.Conflict(n.providerVersions.Constraint) {
		// The constraints contradict each other. Use that of the module which declares the resource.
		n.providerVersions = file.Release(versions[0])
	}
	isBuiltIn := file.Provider == "terraform"
	isSameProvider := isBuiltIn || file.Describes(name, source)
	allowsKnownMajor := len(n.providerVersions.Majors) > 0
	if isSameProvider && allowsKnownMajor && !n.typeFacts.Unverified {
		n.factsCertainty = Yes
	} else {
		n.factsCertainty = Maybe
	}
}

// Requirement returns the local name, source address and combined version constraint of the resource's
// provider, from its module and all callers.
func (n *Node) Requirement() (name, source, constraint string) {
	name, source, versions := n.requirements()
	return name, source, strings.Join(versions, ", ")
}

// requirements is like Requirement, but lists the constraints, starting with the resource's own module.
func (n *Node) requirements() (name, source string, versions []string) {
	name, _, _ = strings.Cut(n.resource.Provider, ".")
	if name == "" {
		name, _, _ = strings.Cut(n.resource.Type, "_")
	}
	for i := n.instance; i != nil; i = i.parent {
		req := i.module.RequiredProvider(name)
		if req == nil {
			continue
		}
		source = cmp.Or(source, req.Source)
		if req.Version != "" && !slices.Contains(versions, req.Version) {
			versions = append(versions, req.Version)
		}
	}
	return name, source, versions
}

// File returns the table's facts about the resource's provider, or nil for an unknown type.
func (n *Node) File() *provider.File { return n.providerFacts }

// Release returns the provider versions that the module's constraint selects.
func (n *Node) Release() provider.Release { return n.providerVersions }
