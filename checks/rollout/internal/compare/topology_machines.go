package compare

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// readNewMachines records, for each pool of a Cluster's topology, what a new machine would be made from
// before and after the change. Rules then check whether such a machine starts. It must follow generate.
func (t *topology) readNewMachines() {
	if t.isRefused() {
		return
	}

	intermediate := t.intermediateMachines()
	before := t.machineSpecBuilder(&t.before)
	after := t.machineSpecBuilder(&t.after)
	for _, p := range t.pools {
		if p.Rolls == Refused || t.deferrals[p.key] == deferredAndBehind { // the change does not reach the pool
			continue
		}
		p.newMachines = newMachines{before: before.machineSpec(p.key), after: append(intermediate[p.key], after.machineSpec(p.key))}
	}
}

// intermediateMachines returns the machines that exist only during a chained upgrade. On its way from
// v1.31 to v1.33, a control plane creates machines at v1.32, which must start too. Patches then see the
// final version in the Cluster, and the step's version in the control plane or pool.
func (t *topology) intermediateMachines() map[poolKey][]*MachineSpec {
	if t.assessment.Steps == nil || !t.isUpdate() {
		return nil
	}

	out := map[poolKey][]*MachineSpec{}
	for _, step := range t.assessment.Steps(t.new) {
		// Skip the pools that reach their final version in this step: the caller adds that version.
		keys := slices.DeleteFunc(upgradedPools(step), func(key poolKey) bool { return t.after.version(key) == engine.WithV(step.To) })
		if len(keys) == 0 {
			continue
		}

		atStep := t.after
		atStep.versionOverrides = maps.Clone(atStep.versionOverrides)
		for _, key := range keys {
			atStep.versionOverrides[key.String()] = engine.WithV(step.To)
		}

		atStep.generate()
		builder := t.machineSpecBuilder(&atStep)
		for _, key := range keys {
			out[key] = append(out[key], builder.machineSpec(key))
		}
	}
	return out
}

// upgradedPools returns the pools that a step of the upgrade plan upgrades.
func upgradedPools(step plan.Step) []poolKey {
	switch {
	case step.Create, step.Target == plan.Delete:
		return nil
	case step.Target == plan.ControlPlane:
		return []poolKey{controlPlaneKey}
	}

	var out []poolKey
	for _, name := range slices.Concat(step.MachineDeployments...) {
		out = append(out, poolKey{model.MachineDeploymentKind.Kind, name})
	}

	for _, name := range slices.Concat(step.MachinePools...) {
		out = append(out, poolKey{model.MachinePoolKind.Kind, name})
	}
	return out
}
