package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// infrastructurePool is the provider's object behind a MachinePool, nil for other pools
// and when the input lacks it.
func (p *Pool) infrastructurePool() *model.Object {
	if p.Object.GroupKind() != MachinePoolKind {
		return nil
	}
	return p.resolveRef(p.infrastructureRef())
}

func (p *Pool) infrastructureRef() model.Value {
	return p.Object.Get("spec", "template", "spec", "infrastructureRef")
}

// compareScaleSetModel also counts as outdated the instances that have the right Kubernetes version but
// an old model (Azure's term for a scale set's image, size and so on).
func (p *Pool) compareScaleSetModel() {
	ref := p.infrastructureRef()
	infra := p.infrastructurePool()
	oldModelCount := countWhere(p.machines, p.hasOldModel)
	conditionShowsOldModel := false
	if infra != nil {
		c := conditions.Of(infra).Get("ScaleSetModelUpdated")
		oldModelCount = max(oldModelCount, countOldModelInstances(infra))
		conditionShowsOldModel = c.False()
	} else if ref.Get("kind").Text() == "AzureMachinePool" {
		p.noteMissing("pool-machines", "the AzureMachinePool is not in the input, so instances of an old scale set model may be missed",
			"add it to the input: kubectl get azuremachinepools,azuremachinepoolmachines -n "+p.Namespace+" -o yaml")
	}

	onlyConditionShowsIt := conditionShowsOldModel && p.outdatedCount() == 0
	if oldModelCount <= p.outdatedCount() && !onlyConditionShowsIt {
		return
	}

	p.rolloutStarted = true
	p.Why = append(p.Why, Cause{Cause: rollout.Cause{
		Path: ref.Get("kind").Text() + " " + ref.Get("name").Text(), From: "old model", To: "latest model", Position: p.Object.At(ref),
	}})
	if oldModelCount == 0 || !p.comparedAllMachines { // the number of outdated machines is unknown
		p.providerIsUpdating = true
		p.Rollout.UpToDate = nil
		p.Rollout.Old = nil
		return
	}

	upToDate := max(0, p.totalMachines-oldModelCount)
	p.Rollout.UpToDate = &upToDate
	p.Rollout.Old = &oldModelCount
}

// hasOldModel reports whether a Machine's instance lacks the latest model. Azure omits the
// field when it is false.
func (p *Pool) hasOldModel(m *model.Object) bool {
	instance := p.resolveRef(m.Get("spec", "infrastructureRef"))
	if instance == nil {
		return false
	}
	applied, reported := poolspec.Bool(instance.Get("status", "latestModelApplied"))
	if applied || reported {
		return !applied
	}
	return instance.Kind == "AzureMachinePoolMachine" && poolspec.IsTrue(instance.Get("status", "ready"))
}

func countOldModelInstances(infra *model.Object) int {
	return countWhere(infra.Get("status", "instances").Items(), func(v model.Value) bool { return poolspec.IsFalse(v.Get("latestModelApplied")) })
}
