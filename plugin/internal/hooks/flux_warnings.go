package hooks

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// warnings describes the ways in which a change can reach machines without being checked.
func (r *Reconciliation) warnings(units []*render.Unit, desired *model.Snapshot, live objectGetter) (warnings []string) {
	// Dependencies are looked up as the new revision defines them.
	renderedOrLive := func(ref model.Reference) *model.Object {
		if object, rendered := desired.Get(ref.GroupKind, ref.Namespace, ref.Name); rendered {
			return object
		}
		return live(ref)
	}
	if r.Warning != "" {
		warnings = append(warnings, r.Warning)
	}
	for _, u := range units {
		affectsMachines := slices.ContainsFunc(u.Objects, func(o *render.Object) bool { return kinds.DescribesMachines(o.GroupKind()) })
		if !affectsMachines {
			continue
		}

		def := u.Definition.Object
		waits := waitsForAny(def, renderedOrLive, r.jobKustomization, r.kustomization.Reference(), jobKustomizationOf(def))
		isDescendant := def.Reference() != r.kustomization.Reference()
		if isDescendant && SourceOf(def) == r.sourceRef && !waits {
			warnings = append(warnings, u.String()+" reads the checked source directly, so Flux applies edits of its files without waiting for this preflight. Fix: "+waitAdvice(def, r.jobKustomization)+".")
		}

		for _, ref := range valuesFromRefs(def) {
			if next, rendered := desired.Get(ref.GroupKind, ref.Namespace, ref.Name); rendered && next.Mentions(manifest.CiphertextPrefix) {
				warnings = append(warnings, describeRef(ref)+" is encrypted, so "+u.String()+" was rendered with the values that are in the cluster now. Edits of the encrypted values were not checked.")
			}
		}
	}
	return warnings
}
