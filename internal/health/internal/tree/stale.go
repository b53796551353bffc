package tree

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// dropStaleWaits removes conditions that wait for something which is already done. A controller that stops
// leaves its last condition behind. For example, a provider's machine still says WaitingForBootstrapData,
// although its Machine has a dataSecretName by now. Quoting that would send the user to the wrong provider.
func (b builder) dropStaleWaits(o *Object) {
	isStale := func(c Condition) bool { return b.tree.hasPrerequisite(conditions.AwaitedPrerequisite(c), o) }

	for _, part := range slices.Concat(o.BootstrapConfig.Subtree(), o.Infrastructure.Subtree()) {
		part.setConditions(slices.DeleteFunc(part.conditions, isStale))
	}

	// The object's own condition still shows which step is unmet and since when, so only its text is removed.
	for i, c := range o.conditions {
		if isStale(c) {
			o.conditions[i].Reason = ""
			o.conditions[i].Message = ""
			o.abnormal = abnormalConditions(o.conditions)
		}
	}
}

// hasPrerequisite reports whether the input proves that the prerequisite is met for the object.
func (t *Tree) hasPrerequisite(prerequisite conditions.Prerequisite, o *Object) bool {
	switch prerequisite {
	case conditions.ClusterInfrastructure:
		return t.clusterInfrastructureWorks()
	case conditions.ControlPlaneInitialized:
		return t.Cluster.Condition("ControlPlaneInitialized").True()
	case conditions.BootstrapData:
		return o.hasBootstrapData()
	}
	return false
}

func (t *Tree) clusterInfrastructureWorks() bool {
	// The provisioned field stays true when the infrastructure breaks, so check the condition first.
	if conditions.IsAbnormal(t.Cluster.Condition("InfrastructureReady")) {
		return false
	}
	return t.ClusterInfrastructureProvisioned()
}

// hasBootstrapData reports whether a bootstrap provider has written the Secret of a Machine or MachinePool.
func (o *Object) hasBootstrapData() bool {
	bootstrap := o.Find("spec", "bootstrap")
	if !o.IsMachine() {
		bootstrap = o.Find("spec", "template", "spec", "bootstrap")
	}

	// Without a config, a user or an operator chose the name, and the Secret may not exist.
	if !bootstrap.Find("configRef").Exists() {
		return false
	}
	if conditions.IsAbnormal(o.Condition("BootstrapConfigReady", "BootstrapReady")) {
		return false
	}
	return bootstrap.Find("dataSecretName").Text() != ""
}
