package pools

import (
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Edits returns the changed spec fields between two versions of a pool, and the templates whose content
// changed under the same name. old belongs to the snapshot before, and now to the snapshot after. For a
// template, Cause.Via lists the changed paths, and the values are hidden because they may be secret.
func Edits(old, now *model.Object, before, after *model.Snapshot) []Cause {
	return append(specEdits(old, now), templateEdits(old, now, before, after)...)
}

func specEdits(oldPool, newPool *model.Object) []Cause {
	from, to := dataInSameAPIVersion(oldPool, newPool)
	edits := []Cause{}
	for _, d := range engine.Differences("spec", from["spec"], to["spec"]) {
		edit := causeAt(newPool, d.Path)
		edit.From, edit.To = d.From, d.To
		if !mayShowValue(newPool, d.Path) {
			edit.From, edit.To = maskValue(d.From), maskValue(d.To)
		}
		edits = append(edits, edit)
	}
	return edits
}

// templateEdits finds the templates that were edited in place, which the pool's own spec does not show.
func templateEdits(oldPool, newPool *model.Object, before, after *model.Snapshot) []Cause {
	var edits []Cause
	for _, path := range templatePaths {
		ref := newPool.Get("spec").Get(path...)
		gk := model.RefKind(ref)
		name := ref.Get("name").Text()
		oldTemplate, existed := before.Get(gk, oldPool.Namespace, name)
		newTemplate, exists := after.Get(gk, newPool.Namespace, name)
		if !existed || !exists || name == "" {
			continue
		}
		if changedPaths := contentDifferences(oldTemplate, newTemplate); len(changedPaths) > 0 {
			edit := rollout.Cause{
				Path: gk.Kind + " " + name, From: engine.Hidden, To: engine.Hidden, Via: changedPaths,
				Position: newTemplate.At(newTemplate.Get("spec")),
			}
			edits = append(edits, Cause{Cause: edit, By: lastEditor(newTemplate, "spec")})
		}
	}
	return edits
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
	from = poolspec.DecodeObject(old)
	to = poolspec.DecodeObject(now)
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
	case model.MachineDeploymentKind, model.MachinePoolKind, model.KubeadmControlPlaneKind, model.NodePoolKind:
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
