package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// newMachineRules are the rules of check that say why a new machine does not start, the most certain first.
var newMachineRules = []string{
	kubeflags.RemovedFlagRule, kubeflags.RefusedValueRule,
	provider.NoImageForVersion, provider.KubernetesTooOld, provider.ControllerTooOld, provider.CannotJoin,
	"rollout/invalid-patch", "rollout/image-version", kubeflags.UnknownArgumentRule,
}

// checkNewMachines returns what `check --base none` finds about the pool's new machines. For example, a
// pool of v1.32 boots an image of v1.34. Its machines never join, and no controller says why.
func (p *Pool) checkNewMachines() []model.Finding {
	_, result := rollout.Evaluate(rollout.Input{
		New:     p.newMachineInputs(),
		Now:     p.input.Now,
		Selects: func(o *model.Object) bool { return o == p.Object },
		Refused: func(*model.Object) bool { return false },
	})

	var findings []model.Finding
	for _, rule := range newMachineRules {
		findings = append(findings, lists.Filter(result.Findings, func(f model.Finding) bool { return f.Rule == rule })...)
	}
	return findings
}

// newMachineInputs returns only the objects that decide about a new machine, so that the time for each
// pool does not grow with the fleet.
func (p *Pool) newMachineInputs() *model.Snapshot {
	objects := append(lists.Map(p.templateRefs(), p.resolveRef), p.Object)
	objects = append(objects, p.input.List(model.DeploymentKind, "")...) // They show the controllers' releases.
	if p.cluster != nil {
		objects = append(objects, withoutTopology(p.cluster), p.controlPlane(), p.resolveRef(p.cluster.Get("spec", "infrastructureRef")))
	}

	b := model.NewBuilder()
	for _, o := range lists.Distinct(objects) {
		if o != nil {
			b.Add(o)
		}
	}
	return b.Snapshot()
}

// withoutTopology makes check read the templates that exist, instead of generating them from the ClusterClass.
func withoutTopology(cluster *model.Object) *model.Object {
	topology := cluster.Find("spec", "topology")
	if !topology.Exists() {
		return cluster
	}
	plain := model.ObjectOf(cluster.Trim([]model.Value{topology}, nil, nil), cluster.Origin)
	plain.Namespace = cluster.Namespace
	return plain
}

// templateRefs returns the pool's references to its bootstrap and infrastructure templates.
func (p *Pool) templateRefs() []model.Value {
	refs := []model.Value{p.infrastructureRef(), p.Object.Get("spec", "template", "spec", "bootstrap", "configRef")}
	for _, path := range provider.TemplateRefs() {
		refs = append(refs, p.Object.Get(path...))
	}
	return slices.DeleteFunc(refs, func(ref model.Value) bool { return ref.Get("name").Text() == "" })
}

func (p *Pool) missingTemplates() []model.Reference {
	return lists.FilterMap(p.templateRefs(), func(ref model.Value) (model.Reference, bool) {
		template := model.Reference{GroupKind: model.RefKind(ref), Namespace: p.Namespace, Name: ref.Get("name").Text()}
		return template, p.resolveRef(ref) == nil && !p.inputHasAll(template.GroupKind)
	})
}
