package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// compareScaleSetModel corrects the counts of a MachinePool on Azure, after its machines were compared
// by Kubernetes version. A new image or VM size changes the scale set's "model", and replaces instances
// although their version stays. If the model shows more outdated instances, its count wins.
func (p *Pool) compareScaleSetModel() {
	ref := p.infrastructureRef()
	scaleSet := p.infrastructurePool()
	if scaleSet == nil && ref.Get("kind").Text() == "AzureMachinePool" {
		p.noteMissingInput("pool-machines", "the AzureMachinePool is not in the input, so instances of an old scale set model may be missed",
			"add it to the input: "+
				shell.Command("kubectl get azuremachinepools,azuremachinepoolmachines -n %s -o yaml", p.Namespace)+model.ContextFlag(p.Object))
	}

	oldVersionCount := p.outdatedCount()
	oldModelCount := p.countOldModelInstances(scaleSet)
	modelIsUpdating := scaleSet != nil && conditions.Of(scaleSet).Get("ScaleSetModelUpdated").False()
	versionsMissRollout := oldModelCount > oldVersionCount || (modelIsUpdating && oldVersionCount == 0)
	if !versionsMissRollout {
		return
	}

	p.comparison.rolloutStarted = true
	p.Why = append(p.Why, Cause{Cause: rollout.Cause{
		Path: ref.Get("kind").Text() + " " + ref.Get("name").Text(), From: "old model", To: "latest model", Position: p.Object.At(ref),
	}})
	if oldModelCount <= 0 || !p.comparison.countedAllOutdated { // The counts are unknown.
		p.comparison.providerIsUpdating = true
		p.Rollout.UpToDate = nil
		p.Rollout.Old = nil
		return
	}

	upToDate := max(0, p.comparison.totalMachines-oldModelCount)
	p.Rollout.UpToDate = &upToDate
	p.Rollout.Old = &oldModelCount
}

// countOldModelInstances takes the higher count of the Machines and the AzureMachinePool, which may be nil.
func (p *Pool) countOldModelInstances(scaleSet *model.Object) int {
	inMachines := countWhere(p.machines, p.hasOldModel)
	if scaleSet == nil {
		return inMachines
	}
	isOld := func(instance model.Value) bool { return poolspec.IsFalse(instance.Get("latestModelApplied")) }
	return max(inMachines, countWhere(scaleSet.Get("status", "instances").Items(), isOld))
}

// hasOldModel reports whether a Machine's instance lacks the latest model. Azure omits the
// field when it is false, so a ready instance without the field counts as old.
func (p *Pool) hasOldModel(m *model.Object) bool {
	instance := p.resolveRef(m.Get("spec", "infrastructureRef"))
	if instance == nil {
		return false
	}
	if applied, reported := poolspec.Bool(instance.Get("status", "latestModelApplied")); reported {
		return !applied
	}
	return instance.Kind == "AzureMachinePoolMachine" && poolspec.IsTrue(instance.Get("status", "ready"))
}

// infrastructurePool is the provider's object behind a MachinePool, nil for other pools
// and when the input lacks it.
func (p *Pool) infrastructurePool() *model.Object {
	if p.Object.GroupKind() != model.MachinePoolKind {
		return nil
	}
	return p.resolveRef(p.infrastructureRef())
}

func (p *Pool) infrastructureRef() model.Value {
	return p.Object.Get("spec", "template", "spec", "infrastructureRef")
}
