package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Taints returns the taints of the pool's Machines before and after the change. It returns neither if the pool
// is new, or if its change is refused, deferred or unreadable.
func (p Pool) Taints() (before, after []model.Value) {
	if p.Old == nil || len(p.Steps()) == 0 {
		return nil, nil
	}
	if !p.InTopology() {
		return ownTaints(p.Old), ownTaints(p.Object)
	}

	t, oldEntry := p.pool.topology, p.TopologyEntry(p.Old)
	if !t.hadTopology() || p.Pool != "" && !oldEntry.Exists() {
		return nil, nil
	}
	return t.before.taints(p.Rollout, oldEntry), t.after.taints(p.Rollout, p.Entry())
}

// ownTaints reads a MachineDeployment or a control plane. The last path is that of v1beta1.
func ownTaints(o *model.Object) []model.Value {
	return firstList(o.Follow("spec.template.spec.taints"), o.Follow("spec.machineTemplate.spec.taints"), o.Follow("spec.machineTemplate.taints"))
}

// taints returns those of a topology's entry, which replace those of its class. For a control plane, both
// replace those of its template.
func (state *topologyState) taints(pool *Rollout, entry model.Value) []model.Value {
	if pool.Pool != "" || !state.hasClass() {
		return firstList(entry.Get("taints"), state.workerClass(pool.Kind, entry).Get("taints"))
	}

	sources := []model.Value{entry.Get("taints"), state.blueprint.class.Get("spec", "controlPlane", "taints")}
	for _, template := range state.blueprint.classAndTemplates[1:] {
		machine := template.Get("spec", "template", "spec", "machineTemplate") // Only a control plane's template has this.
		sources = append(sources, machine.Get("spec", "taints"), machine.Get("taints"))
	}
	return firstList(sources...)
}

func firstList(candidates ...model.Value) []model.Value {
	list, _ := lists.Find(candidates, model.Value.Exists)
	return list.Items()
}
