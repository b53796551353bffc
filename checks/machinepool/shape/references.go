package shape

import (
	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Resource finds the resource or data source that a reference begins with, nil
// when it begins with something else.
func Resource(m *module.Module, t hcl.Traversal) *module.Resource {
	root := t.RootName()
	if root == "data" {
		return m.DataSource(module.StepName(t, 1), module.StepName(t, 2))
	}
	return m.Resource(root, module.StepName(t, 1))
}

func refersToAllInstances(t hcl.Traversal, isDataSource bool) bool {
	if isDataSource {
		return len(t) == 3
	}
	return len(t) == 2
}

// Calls returns the module calls that lead from the root module to the frame.
func (f *Frame) Calls() []*module.Call {
	if f.call == nil {
		return nil
	}
	return append(f.caller.Calls(), f.call)
}

func localOf(f *Frame, t hcl.Traversal) *module.Local {
	if t.RootName() != "local" || len(t) != 2 {
		return nil
	}
	return f.Module.Local(module.StepName(t, 1))
}
