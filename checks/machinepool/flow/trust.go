package flow

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/constraint"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// lookUp finds what the table knows, and how far that can be trusted here.
func (n *Node) lookUp() {
	table := n.instance.run.table
	var file *provider.File
	switch n.resource.Mode {
	case module.DataRead:
		n.row, file = table.DataSource(n.resource.Type)
	case module.Managed:
		n.row, file = table.Resource(n.resource.Type)
	}
	if n.row == nil {
		return
	}
	name, source, versions := n.requirements()
	n.file, n.release = file, file.Release(strings.Join(versions, ", "))
	if len(n.release.Majors) == 0 && constraint.Conflict(n.release.Constraint) {
		// The module that declares the resource was written for its own constraint.
		n.release = file.Release(versions[0])
	}
	described := file.Provider == "terraform" || file.Describes(name, source)
	if n.row.Unverified || len(n.release.Majors) == 0 || !described {
		n.trust = Maybe
		return
	}
	n.trust = Yes
}

// Requirement is what the module and those that call it say about the provider
// of the resource: its local name, its source and the versions that they admit.
func (n *Node) Requirement() (name, source, constraint string) {
	name, source, versions := n.requirements()
	return name, source, strings.Join(versions, ", ")
}

// requirements has the constraints from the resource's own module outwards.
func (n *Node) requirements() (name, source string, versions []string) {
	if name, _, _ = strings.Cut(n.resource.Provider, "."); name == "" {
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

// File is the table's file about the resource, nil for an unknown type.
func (n *Node) File() *provider.File { return n.file }

// Release is what the module says about the version of a known provider.
func (n *Node) Release() provider.Release { return n.release }
