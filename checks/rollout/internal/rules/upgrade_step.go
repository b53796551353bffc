package rules

import (
	"iter"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// upgradeStep is one Kubernetes version at which a pool creates machines. Most changes have one step. A
// control plane that goes from v1.31 to v1.33 has two, because its machines at v1.32 must start too.
type upgradeStep struct {
	// machine is what a new machine is made from at this version.
	machine *compare.MachineSpec
	// intermediate is true if the pool goes on to a later version.
	intermediate bool
}

// upgradeSteps yields a pool's steps in order.
func upgradeSteps(p compare.Pool) iter.Seq[upgradeStep] {
	machines := p.Steps()
	return func(yield func(upgradeStep) bool) {
		for i, machine := range machines {
			if !yield(upgradeStep{machine: machine, intermediate: i < len(machines)-1}) {
				return
			}
		}
	}
}

// describePoolAt names a pool with its version at one step of its upgrade.
func describePoolAt(p compare.Pool, step upgradeStep) string {
	at := step.machine.Version.String()
	if step.intermediate {
		at += " (an intermediate version of the upgrade)"
	}
	return p.Title() + " at " + at
}

func describeMachinesAt(p compare.Pool, step upgradeStep) string {
	return "new machines of " + describePoolAt(p, step)
}

func newReplicasNoun(spec *compare.MachineSpec) string {
	if runsAsPods(spec) {
		return "new pods"
	}
	return "new machines"
}

func runsAsPods(spec *compare.MachineSpec) bool {
	return !provider.ControlPlane(spec.Owner.Group, spec.Owner.Kind).HasMachines()
}
