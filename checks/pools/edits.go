package pools

import (
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Machines are the names of the pool's Machines, and whether these are all.
func (p *Pool) Machines() (names []string, all bool) {
	names = lists.Map(p.machines, func(m *model.Object) string { return m.Name })
	allSeen := p.seen && len(p.machines) >= p.total
	return names, p.fleet.Complete(machineKind, p.Namespace) || allSeen
}

// Edits lists what a pool asks for otherwise than it did, by field, and the
// templates behind unchanged names whose content changed.
func Edits(old, now *model.Object, before, after *model.Snapshot) []Cause {
	from, to := inOneVersion(old, now)
	out := []Cause{}
	for _, d := range engine.Differences("spec", from["spec"], to["spec"]) {
		if !plainly(now, d.Path) {
			d.From = hidden(d.From)
			d.To = hidden(d.To)
		}
		out = append(out, Cause{Cause: rollout.Cause{Path: d.Path, From: d.From, To: d.To, Position: now.At(follow(now, d.Path))}, By: editor(now, d.Path)})
	}

	for _, path := range templatePaths {
		ref := now.Get("spec").Get(path...)
		gk := model.RefKind(ref)
		name := ref.Get("name").Text()
		x, had := before.Get(gk, old.Namespace, name)
		y, has := after.Get(gk, now.Namespace, name)
		onBothSides := had && has
		if !onBothSides || name == "" {
			continue
		}
		if via := contentDifferences(x, y); len(via) > 0 {
			out = append(out, Cause{Cause: rollout.Cause{Path: gk.Kind + " " + name, From: engine.Hidden, To: engine.Hidden, Via: via, Position: y.At(y.Get("spec"))}, By: editor(y, "spec")})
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

// inOneVersion reads both objects, in the newer API version where they differ.
func inOneVersion(old, now *model.Object) (from, to engine.Object) {
	from = all(old)
	to = all(now)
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

// harmless are fields whose values are shown whatever the kind of the pool is: what
// bootstrap providers write beside them can hold secrets.
var harmless = regexp.MustCompile(`^spec\.(version|replicas|.*Ref\.(name|kind))$`)

func plainly(o *model.Object, path string) bool {
	switch o.GroupKind() {
	case MachineDeploymentKind, MachinePoolKind, KubeadmPlaneKind, nodepool.NodePoolKind:
		return true
	}
	return harmless.MatchString(path)
}

func hidden(text string) string {
	if text == "" {
		return ""
	}
	return engine.Hidden
}

// Origins are the objects that would tell more about the pool: what the Machines of
// a control plane were made from, and the templates that differ.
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
	if p.list() == "" || p.infrastructureRef().Get("kind").Text() == "AzureMachinePool" {
		for _, m := range p.machines {
			for _, ref := range []model.Value{m.Get("spec", "bootstrap", "configRef"), m.Get("spec", "infrastructureRef")} {
				add(ref, ref.Get("name").Text())
			}
		}
	}

	for _, c := range p.Why {
		if ref, ok := templateOf(c.Path); ok {
			add(follow(p.Object, ref), c.From)
			add(follow(p.Object, ref), c.To)
		}
	}
	return out
}

// Hosted reports whether HyperShift made a Cluster.
func Hosted(cluster *model.Object) bool {
	return model.RefKind(cluster.Get("spec", "controlPlaneRef")).Group == hyperShiftGroup
}
