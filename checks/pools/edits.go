package pools

import (
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Machines returns the names of the pool's Machines in the input, and whether the pool has no others.
func (p *Pool) Machines() (names []string, all bool) {
	names = lists.Map(p.machines, func(m *model.Object) string { return m.Name })
	allSeen := p.hasAllMachines && len(p.machines) >= p.totalMachines
	return names, p.fleet.Complete(machineKind, p.Namespace) || allSeen
}

// Edits returns the changed spec fields between two versions of a pool, and the templates whose content
// changed under the same name. old belongs to the snapshot before, and now to the snapshot after. For a
// template, Cause.Via lists the changed paths, and the values are hidden because they may be secret.
func Edits(old, now *model.Object, before, after *model.Snapshot) []Cause {
	from, to := dataInSameAPIVersion(old, now)
	out := []Cause{}
	for _, d := range engine.Differences("spec", from["spec"], to["spec"]) {
		if !mayShowValue(now, d.Path) {
			d.From = maskValue(d.From)
			d.To = maskValue(d.To)
		}
		out = append(out, Cause{Cause: rollout.Cause{Path: d.Path, From: d.From, To: d.To, Position: now.At(fieldAt(now, d.Path))}, By: lastEditor(now, d.Path)})
	}

	for _, path := range templatePaths {
		ref := now.Get("spec").Get(path...)
		gk := model.RefKind(ref)
		name := ref.Get("name").Text()
		oldTemplate, had := before.Get(gk, old.Namespace, name)
		newTemplate, has := after.Get(gk, now.Namespace, name)
		onBothSides := had && has
		if !onBothSides || name == "" {
			continue
		}
		if via := contentDifferences(oldTemplate, newTemplate); len(via) > 0 {
			out = append(out, Cause{Cause: rollout.Cause{Path: gk.Kind + " " + name, From: engine.Hidden, To: engine.Hidden, Via: via, Position: newTemplate.At(newTemplate.Get("spec"))}, By: lastEditor(newTemplate, "spec")})
		}
	}
	return out
}

// templatePaths lead from spec to the references of templates, in both API versions.
var templatePaths = [][]string{
	{"template", "spec", "bootstrap", "configRef"},
	{"template", "spec", "infrastructureRef"},
	{"machineTemplate", "spec", "infrastructureRef"},
	{"machineTemplate", "infrastructureRef"},
}

// dataInSameAPIVersion returns both objects as data, converted to v1beta2 if their API versions differ.
func dataInSameAPIVersion(old, now *model.Object) (from, to engine.Object) {
	from = objectData(old)
	to = objectData(now)
	if old.APIVersion == now.APIVersion {
		return from, to
	}

	a, errOld := engine.ToHub(from)
	b, errNow := engine.ToHub(to)
	if errOld != nil || errNow != nil {
		return from, to
	}
	return a, b
}

// nonSecretFields matches the fields whose values may be shown for any kind of pool. Other fields of
// unfamiliar kinds can have secrets.
var nonSecretFields = regexp.MustCompile(`^spec\.(version|replicas|.*Ref\.(name|kind))$`)

func mayShowValue(o *model.Object, path string) bool {
	switch o.GroupKind() {
	case MachineDeploymentKind, MachinePoolKind, KubeadmPlaneKind, nodepool.NodePoolKind:
		return true
	}
	return nonSecretFields.MatchString(path)
}

func maskValue(text string) string {
	if text == "" {
		return ""
	}
	return engine.Hidden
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
	if p.Object.GroupKind() == MachinePoolKind {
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
