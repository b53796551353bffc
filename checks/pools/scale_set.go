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
	return p.referenced(p.infrastructureRef())
}

func (p *Pool) infrastructureRef() model.Value {
	return p.Object.Get("spec", "template", "spec", "infrastructureRef")
}

// readModel adds what the provider reports about instances that have the right
// Kubernetes version but an old model, such as another image or size.
func (p *Pool) readModel() {
	ref := p.infrastructureRef()
	infra := p.infrastructurePool()
	stale := howMany(p.machines, p.oldModel)
	outdated := false
	if infra != nil {
		c := conditions.Of(infra).Get("ScaleSetModelUpdated")
		stale = max(stale, oldInstances(infra))
		outdated = c.False()
	} else if ref.Get("kind").Text() == "AzureMachinePool" {
		p.lack("pool-machines", "the AzureMachinePool is not in the input, so instances of an old scale set model may be missed",
			"add it to the input: kubectl get azuremachinepools,azuremachinepoolmachines -n "+p.Namespace+" -o yaml")
	}

	onlyConditionTells := outdated && p.old() == 0
	if stale <= p.old() && !onlyConditionTells {
		return
	}

	p.started = true
	p.Why = append(p.Why, Cause{Cause: rollout.Cause{
		Path: ref.Get("kind").Text() + " " + ref.Get("name").Text(), From: "old model", To: "latest model", Position: p.Object.At(ref),
	}})
	if stale == 0 || !p.counted {
		p.behind = true
		p.Rollout.UpToDate = nil
		p.Rollout.Old = nil
		return
	}

	fresh := max(0, p.total-stale)
	p.Rollout.UpToDate = &fresh
	p.Rollout.Old = &stale
}

// oldModel reports whether a Machine's instance lacks the latest model. Azure omits the
// field when it is false.
func (p *Pool) oldModel(m *model.Object) bool {
	instance := p.referenced(m.Get("spec", "infrastructureRef"))
	if instance == nil {
		return false
	}
	applied, reported := poolspec.Bool(instance.Get("status", "latestModelApplied"))
	if applied || reported {
		return !applied
	}
	return instance.Kind == "AzureMachinePoolMachine" && poolspec.IsTrue(instance.Get("status", "ready"))
}

func oldInstances(infra *model.Object) int {
	return howMany(infra.Get("status", "instances").Items(), func(v model.Value) bool { return poolspec.IsFalse(v.Get("latestModelApplied")) })
}
