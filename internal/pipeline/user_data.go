package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// dependenciesWithUserData returns the references between objects. A MachinePool whose provider replaces
// its nodes for new user data also depends on the Secrets with that data, and on the objects that make them.
// In the same way, its infrastructure and that of its cluster depend on the sources of their variables.
func dependenciesWithUserData(objects []*model.Object) *manifest.Dependencies {
	dependencies := manifest.NewDependencies(objects)
	isMachinePool := func(o *model.Object) bool { return o.Kind == "MachinePool" && o.Group() == wellknown.ClusterAPIGroup }
	if !slices.ContainsFunc(objects, isMachinePool) {
		return dependencies
	}

	byName := map[model.Reference]*model.Object{}
	makers := map[model.Reference][]model.Reference{}
	for _, o := range slices.Backward(objects) { // The desired manifest comes before the old one, and must win.
		byName[o.Reference()] = o
		if kinds.MakesSecret(o.GroupKind()) {
			makers[kinds.SecretOf(o)] = append(makers[kinds.SecretOf(o)], o.Reference())
		}
	}
	dependOn := func(o *model.Object, content provider.ContentReference) {
		holder := content.Holder(o.Namespace)
		dependencies.Add(o.Reference(), holder)
		dependencies.Add(o.Reference(), makers[holder]...)
	}
	for _, pool := range objects {
		if !isMachinePool(pool) {
			continue
		}
		resolve := func(path ...string) *model.Object {
			ref := pool.Find("spec", "template", "spec").Find(path...)
			return byName[model.Reference{GroupKind: model.RefKind(ref), Namespace: pool.Namespace, Name: ref.Find("name").Text()}]
		}
		for _, content := range provider.FollowedContent(pool, resolve("infrastructureRef"), resolve("bootstrap", "configRef")) {
			dependOn(pool, content)
		}
	}
	for _, o := range objects {
		for _, source := range provider.AppliedVariableSources(o) {
			dependOn(o, source.ContentReference)
		}
	}
	return dependencies
}
