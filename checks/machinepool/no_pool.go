package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// NoPool says why a module is none of the MachinePool role, "" for one that is or
// is meant to be. One that somebody names may be a beginning: it manages nothing of
// a cloud yet, or has few declarations, and those are the contract's. One that was
// found in a tree is a pool when it has something that nobody else has.
func NoPool(m *module.Module, c contract.Contract, found bool) string {
	if call := exampleCall(m, c); call != nil {
		return "it sets the contract's inputs of module." + call.Name + " itself, as an example does"
	}
	if m.Variable("machinepool_name") != nil || m.Output(contract.ProviderIDList) != nil {
		return ""
	}

	d := countDeclarations(m, c)
	if d.reserved > 0 {
		if m.Variable(contract.Replicas) == nil && native(m) {
			return d.otherRole
		}
		return ""
	}
	if 2*d.ofContract >= len(c.Inputs) {
		return ""
	}
	if !found && mayBecomePool(m, d) {
		return ""
	}
	return "it has no input captf_cluster or machinepool_name, and no output " + contract.ProviderIDList
}

// exampleCall finds a call that is given reserved inputs by a module that gets none itself.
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

// declarationCount says how much of the contract a module's variables and outputs have.
type declarationCount struct {
	all, ofContract, reserved int
	// typical is true with the payload or an output of the contract, which ordinary modules lack.
	typical bool
	// otherRole says which input belongs to another role.
	otherRole string
}

func countDeclarations(m *module.Module, c contract.Contract) declarationCount {
	d := declarationCount{all: len(m.Variables) + len(m.Outputs), typical: m.Variable(contract.BootstrapData) != nil}
	for _, v := range m.Variables {
		if _, ok := c.Input(v.Name); ok {
			d.ofContract++
		}
		if c.Reserved(v.Name) {
			d.reserved++
		}
		if role := c.OtherRoles[v.Name]; role != "" && d.otherRole == "" {
			d.otherRole = "it has var." + v.Name + ", an input of the " + role + " role, and no var.machinepool_name"
		}
	}
	for _, o := range m.Outputs {
		if _, ok := c.Output(o.Name); ok {
			d.ofContract++
			d.typical = true
		}
	}
	return d
}

func mayBecomePool(m *module.Module, d declarationCount) bool {
	if len(m.Settings.Backends)+len(m.Settings.Clouds) > 0 {
		return false // the root of something else
	}
	if !native(m) || d.all == 0 {
		return true
	}
	return d.typical && 2*d.ofContract >= d.all
}
