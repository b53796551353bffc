package apply

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// mayDeleteWithUnknownNamespace marks a machine-related object as possibly deleted if its namespace has a variable
// that git lacks, and may be a deleted Namespace. A pool in capi-${SITE} may be deleted with the Namespace capi-east,
// but not with the Namespace status.
func (d deletions) mayDeleteWithUnknownNamespace(o *Outcome) {
	if len(d.namespaces) == 0 {
		return
	}
	for _, rendered := range o.RenderedInBase {
		pattern, isUnknown := render.UnknownNamespace(rendered.Unit.Unit, rendered.Object)
		if !isUnknown || !concernsMachines(rendered) {
			continue
		}
		for _, name := range slices.Sorted(maps.Keys(d.namespaces)) {
			for _, namespace := range d.namespaces[name] {
				if !d.mayReach(namespace, o) || !render.GlobsOverlap(pattern, name) {
					continue
				}
				o.mayLoseContainer = true
				if MayDelete.isMoreSevereThan(o.Action) {
					o.escalate(effect{MayDelete, mayBeInRemovedNamespace.With(namespace.Kind, name, namespace.Why)})
					o.Container = namespace
					o.DeletionRemedy = unknownNamespaceRemedy(rendered)
				}
			}
		}
	}
}

func unknownNamespaceRemedy(o target.DeliveredObject) string {
	const remedy = "keep the Namespace, or make the object's namespace known; for a variable that git lacks, give --set NAME=VALUE"
	if o.Unit.IsControllerManaged() {
		return remedy
	}
	return remedy + "; if the object is only a sample that is never applied, leave its file out with --ignore"
}

// concernsMachines reports whether an object describes machines, or is a HelmRelease or the like that leads to pools.
// If add-ons counted too, one with an unknown namespace would block the removal of every Namespace.
func concernsMachines(o target.DeliveredObject) bool {
	if manifest.IsUnit(o.Object.Object) {
		return slices.ContainsFunc(o.Unit.Children, func(child *target.Unit) bool {
			return child.Definition.Reference() == o.Reference() && child.LeadsToPools()
		})
	}
	return o.Unit.Kinds().ShapesMachines(o.Object.Object) && !target.IsClusterctlTemplate(o.Unit, o.Object)
}
