package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Tools read a few YAML files differently (model.Dispute), so this file decides whose reading is applied:
//
//	What applies the manifest                      Reading
//	kustomize or Flux                              that of kustomize; the renderer has left no dispute
//	Argo CD, without kustomize                     that of kubectl
//	unknown, and the base has been applied         that of kubectl, unless Flux has labeled the object
//	unknown, and the base is a manifest too        both: an edit counts if either sees it

// manifestsAsApplied returns the old and the desired manifests of an object, with the values that their tools read.
func (options Options) manifestsAsApplied(o *Outcome) (old, desired []*model.Object) {
	e := o.Entry
	old, desired = lists.Map(e.RenderedInBase, readByArgoCD), lists.Map(e.RenderedInHead, readByArgoCD)
	switch {
	case options.Stored != nil:
		stored, isStored := options.Stored.Get(e.GroupKind, e.Namespace, e.Name)
		// Stored has only the first of the definitions in a file.
		isFurtherInBase := o.Of != nil && len(e.RenderedInBase) > 0 && !hasController(e.RenderedInBase[0].Unit)
		if isStored && !isFurtherInBase {
			old = []*model.Object{stored}
		}
		desired = lists.Map(desired, func(object *model.Object) *model.Object { return ReadAgainstStored(object, stored) })
	case len(old) > 0 && len(desired) > 0 && hasUnknownTool(e.RenderedInBase[0], e.RenderedInHead[0]):
		old[0], desired[0] = manifest.AsEitherReads(e.RenderedInBase[0].Object.Object, e.RenderedInHead[0].Object.Object)
	}
	return old, desired
}

// readByArgoCD returns the object as Argo CD reads it, if an Application delivers it.
func readByArgoCD(rendered target.DeliveredObject) *model.Object {
	if deliveredBy(rendered, manifest.Application) {
		return manifest.AsKubectlReads(rendered.Object.Object)
	}
	return rendered.Object.Object
}

// hasUnknownTool reports whether a version has disputes that no known tool settles.
func hasUnknownTool(versions ...target.DeliveredObject) bool {
	for _, rendered := range versions {
		if len(model.Disputes(rendered.Object.Object)) > 0 && !deliveredBy(rendered, manifest.Application) {
			return true
		}
	}
	return false
}

// ReadAgainstStored reads a manifest whose tool only the stored object can show. That object may be nil.
func ReadAgainstStored(desired, stored *model.Object) *model.Object {
	if len(model.Disputes(desired)) == 0 || stored != nil && isLabeledByFlux(stored) {
		return desired
	}
	if AreBothWritten(stored, desired) {
		_, desired = manifest.AsEitherReads(manifest.AsKustomizeReads(stored), manifest.AsKustomizeReads(desired))
		return desired
	}
	return manifest.AsKubectlReads(desired)
}

// AreBothWritten reports whether a base, which may be nil, is an earlier version of a disputed manifest, and not what a
// tool made of it. A base that only has the missing final newline may be the output of kubectl.
func AreBothWritten(base, desired *model.Object) bool {
	isDisputed := len(model.Disputes(base))+len(manifest.MergeDisputes(desired)) > 0
	return isDisputed && base != nil && desired != nil && base.Rendered() && !format.IsStored(base) && !isLabeledByFlux(base)
}

func isLabeledByFlux(o *model.Object) bool {
	_, byKustomization := o.Label(manifest.Kustomization.Group + "/name")
	_, byRelease := o.Label(manifest.HelmRelease.Group + "/name")
	return byKustomization || byRelease
}
