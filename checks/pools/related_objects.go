package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Machines returns the names of the pool's Machines in the input, and whether the pool has no others.
func (p *Pool) Machines() (names []string, all bool) {
	names = lists.Map(p.machines, func(m *model.Object) string { return m.Name })
	allSeen := p.comparison.sawAllMachineObjects && len(p.machines) >= p.comparison.totalMachines
	return names, p.inputHasAll(model.MachineKind) || allSeen
}

// Origins returns further objects that are worth reading to explain the pool: those from which its
// Machines were created, and the templates that differ.
func (p *Pool) Origins() []model.Reference {
	var out []model.Reference
	add := func(ref model.Value, name string) {
		if gk := model.RefKind(ref); gk.Kind != "" && name != "" {
			out = append(out, model.Reference{GroupKind: gk, Namespace: p.Namespace, Name: name})
		}
	}
	if p.Object.GroupKind() == model.MachinePoolKind {
		add(p.infrastructureRef(), p.infrastructureRef().Get("name").Text())
	}
	if p.isControlPlane() || p.infrastructureRef().Get("kind").Text() == "AzureMachinePool" {
		for _, m := range p.machines {
			for _, ref := range []model.Value{m.Get("spec", "bootstrap", "configRef"), m.Get("spec", "infrastructureRef")} {
				add(ref, ref.Get("name").Text())
			}
		}
	}

	// For each cause of the rollout that is a renamed template reference, add the old and the new
	// template.
	for _, c := range p.Why {
		if ref, ok := templateRefPath(c.Path); ok {
			add(fieldAt(p.Object, ref), c.From)
			add(fieldAt(p.Object, ref), c.To)
		}
	}
	return out
}

// Hosted reports whether HyperShift made a Cluster.
func Hosted(cluster *model.Object) bool {
	return model.RefKind(cluster.Get("spec", "controlPlaneRef")).Group == wellknown.HyperShiftGroup
}
