package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The approval of a Kustomization or HelmRelease (a unit) covers a pool only if nothing else changes that
// pool. If one Kustomization edits the pool and another its template, both must be approved. This file
// finds those units. Each management cluster has its own sync plan, and is named by its folder in git.

// unitsCausingChanges lists the units of the base that change an object or its dependencies. For an
// object that is deleted with its Namespace or CRD, these are the units that delivered that container.
func unitsCausingChanges(change *pipeline.Change, mgmtFolder string, ref model.Reference) []*target.Unit {
	var units []*target.Unit
	for _, scope := range change.Scopes {
		if o := scope.Outcome(ref); scope.Folder != mgmtFolder || o == nil || !o.DeletedWithContainer() {
			continue
		}

		for _, container := range scope.Outcomes() {
			if container.MayBeDeleted() && isContainerOf(container, ref) {
				units = append(units, unitsInBase(container)...)
			}
		}
	}
	if len(units) > 0 {
		return units
	}
	return unitsDeliveringChanges(change, mgmtFolder, ref)
}

func isContainerOf(container *apply.Outcome, ref model.Reference) bool {
	if manifest.IsNamespace(container.GroupKind) {
		return container.Name == ref.Namespace
	}
	return container.GroupKind == model.CRDKind && len(container.Old) > 0 && manifest.Defines(container.Old[0], ref.GroupKind)
}

// unitsDeliveringChanges lists the units of the base that deliver the changes of an object and of what
// it uses. An entry is nil for a unit that only the head has.
func unitsDeliveringChanges(change *pipeline.Change, mgmtFolder string, ref model.Reference) []*target.Unit {
	var units []*target.Unit
	for _, scope := range change.Scopes {
		if scope.Folder != mgmtFolder || scope.Outcome(ref) == nil {
			continue
		}

		used := scope.Dependencies().Used(ref)
		for _, o := range scope.Outcomes() {
			if used[o.Reference] && o.Changes() {
				units = append(units, unitsInBase(o)...)
			}
		}
	}
	return units
}

func unitsInBase(o *apply.Outcome) []*target.Unit {
	units := lists.Map(o.RenderedInBase, func(rendered target.DeliveredObject) *target.Unit { return rendered.Unit })
	for _, rendered := range o.RenderedInHead {
		units = append(units, rendered.Unit.BaseVersion())
	}
	return units
}
