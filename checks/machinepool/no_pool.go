package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// NoPool explains why a Terraform module does not implement a MachinePool. It returns "" if it does, or is
// meant to. c has the variables and outputs that the Cluster API Terraform provider expects of a pool.
//
// discovered is true if the module was found in a directory tree, and so must show clear signs of the
// contract. A module that the user named may also be an early draft.
func NoPool(m *module.Module, c contract.Contract, discovered bool) string {
	if call := exampleCall(m, c); call != nil {
		return "it calls module." + call.Name + " and sets that module's captf_ variables itself, as an example or a test would"
	}
	if m.Variable("machinepool_name") != nil || m.Output(contract.ProviderIDList) != nil {
		return ""
	}

	counts := countDeclarations(m, c)
	// Only modules for the Cluster API Terraform provider have variables with the reserved prefix captf_.
	// Such a module counts as a pool, unless an input shows that it is for a cluster or a single machine.
	if counts.reserved > 0 {
		hasPoolSize := m.Variable(contract.Replicas) != nil
		mayBeDraft := !discovered && !managesCloudResources(m)
		if hasPoolSize || mayBeDraft {
			return ""
		}
		return counts.otherRoleReason // It is "" without such an input.
	}
	if 2*counts.ofContract >= len(c.Inputs) { // It declares at least half of the contract.
		return ""
	}
	if !discovered && mayBecomePool(m, counts) {
		return ""
	}
	return "it has no variable named captf_cluster or machinepool_name, and no output named " + contract.ProviderIDList
}

// exampleCall finds a module call that passes reserved inputs, in a module that has none itself.
func exampleCall(m *module.Module, c contract.Contract) *module.Call {
	if countDeclarations(m, c).reserved > 0 {
		return nil
	}
	for _, call := range m.Calls {
		if slices.ContainsFunc(sortedKeys(call.Arguments), c.Reserved) {
			return call
		}
	}
	return nil
}

// declarationCount counts a module's variables and outputs, and those that belong to the contract.
type declarationCount struct {
	all, ofContract, reserved int
	// hasPoolSpecific is true with bootstrap_data or a contract output, which ordinary modules lack.
	hasPoolSpecific bool
	// otherRoleReason names an input that only modules for a cluster or a single machine have, if there is one.
	otherRoleReason string
}

func countDeclarations(m *module.Module, c contract.Contract) declarationCount {
	d := declarationCount{all: len(m.Variables) + len(m.Outputs), hasPoolSpecific: m.Variable(contract.BootstrapData) != nil}
	for _, v := range m.Variables {
		if _, ok := c.Input(v.Name); ok {
			d.ofContract++
		}
		if c.Reserved(v.Name) {
			d.reserved++
		}
		if role := c.OtherRoles[v.Name]; role != "" && d.otherRoleReason == "" {
			d.otherRoleReason = "it has var." + v.Name + ", which is an input of " + role + " modules, and has no var.machinepool_name"
		}
	}
	for _, o := range m.Outputs {
		if _, ok := c.Output(o.Name); ok {
			d.ofContract++
			d.hasPoolSpecific = true
		}
	}
	return d
}

// mayBecomePool reports whether m may be an early draft: it manages no cloud resources yet, or at least
// half of its declarations are the contract's.
func mayBecomePool(m *module.Module, d declarationCount) bool {
	if len(m.Settings.Backends)+len(m.Settings.Clouds) > 0 {
		return false // It is the root module of something else.
	}
	if !managesCloudResources(m) || d.all == 0 {
		return true
	}
	return d.hasPoolSpecific && 2*d.ofContract >= d.all
}
