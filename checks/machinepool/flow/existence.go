package flow

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Exists returns how certain it is that the resource and all module calls around it have instances.
func (n *Node) Exists() Certainty {
	exists := n.instance.hasInstances(n.resource.Repetition)
	for i := n.instance; i.parent != nil; i = i.parent {
		exists = min(exists, i.parent.hasInstances(i.call.Repetition))
	}
	return exists
}

func (i *moduleInstance) hasInstances(r module.Repetition) Certainty {
	if r.ForEach != nil {
		return i.hasElements(nil, r.ForEach)
	}
	countOrEnabled := cmp.Or(r.Count, r.Enabled)
	if countOrEnabled == nil {
		return Yes
	}
	v := i.fixedInputsScope.Value(countOrEnabled, nil)
	if !v.IsKnown() {
		return Maybe
	}
	if text := textOf(v); text == "0" || text == "" || text == "false" {
		return No
	}
	return Yes
}
