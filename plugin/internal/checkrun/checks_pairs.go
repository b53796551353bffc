package checkrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
)

// objectChange is a rendered object (head) with its previous version (base), which is nil if the name
// is new.
type objectChange struct {
	head, base *render.Object
	// cluster is the management cluster that gets the object. It is the zero value for plain manifests.
	cluster identity.Cluster
	// renameCandidates are the deleted objects of which head may be a renamed version.
	renameCandidates []*render.Object
}

// pairInUnits finds the previous version of each object that a unit, such as a Kustomization or a HelmRelease,
// renders. The base is the revision before the change, and the head the one after it:
//
//	base                 head                          previous version
//	apps renders cfg     apps renders cfg              cfg from apps
//	apps renders cfg     infra renders cfg             cfg from apps, since it has moved
//	apps renders cfg     apps and infra render cfg     none for the copy in infra
//
// An entry has all copies of one object in one cluster.
func pairInUnits(entries []*target.Entry) []objectChange {
	removed := findRemovedObjects(entries)
	var out []objectChange
	for _, e := range entries {
		for _, proposed := range e.RenderedInHead {
			if !proposed.Unit.SelectedOnEitherSide() { // The user has not selected it.
				continue
			}
			out = append(out, objectChange{
				head:             proposed.Object,
				cluster:          pipeline.ClusterOfOutput(proposed.Unit),
				base:             baseVersionOf(proposed, e),
				renameCandidates: removed.renameCandidates(proposed.Unit, e.Target),
			})
		}
	}
	return out
}

// baseVersionOf returns the object from the same unit in the base, or else from a unit that no longer
// renders it. It returns nil for an additional copy of an object.
func baseVersionOf(head target.DeliveredObject, e *target.Entry) *render.Object {
	var moved *render.Object
	for _, base := range e.RenderedInBase {
		if areFromSameUnit(base, head) {
			return base.Object
		}
		if staysInUnit(base, e) {
			continue
		}
		// If several units gave the object up, prefer a copy that is unchanged.
		if moved == nil || manifest.Equal(base.Object.Object, head.Object.Object) {
			moved = base.Object
		}
	}
	return moved
}

// staysInUnit reports whether the unit that rendered an object in the base still does in the head.
func staysInUnit(base target.DeliveredObject, e *target.Entry) bool {
	return slices.ContainsFunc(e.RenderedInHead, func(head target.DeliveredObject) bool { return areFromSameUnit(base, head) })
}

// areFromSameUnit compares across revisions. Each has its own Unit for a Kustomization, and OtherSide links the two.
func areFromSameUnit(base, head target.DeliveredObject) bool { return head.Unit.OtherSide == base.Unit }

// removedObjects are the objects that their unit no longer renders. A ConfigMap with a hash in its name,
// for example, is removed with every edit, and must still be compared with its successor.
type removedObjects struct {
	byUnit    map[*target.Unit][]*render.Object
	byCluster map[target.Key][]*render.Object
}

func findRemovedObjects(entries []*target.Entry) removedObjects {
	removed := removedObjects{byUnit: map[*target.Unit][]*render.Object{}, byCluster: map[target.Key][]*render.Object{}}
	for _, e := range entries {
		for _, old := range e.RenderedInBase {
			if !staysInUnit(old, e) && hasVersionOrModule(old.Object.Object) {
				removed.byUnit[old.Unit] = append(removed.byUnit[old.Unit], old.Object)
				removed.byCluster[e.Target] = append(removed.byCluster[e.Target], old.Object)
			}
		}
	}
	return removed
}

// renameCandidates returns the objects that a unit of the head may have renamed: its own or, if the unit
// is new, those of any unit of its cluster.
func (r removedObjects) renameCandidates(u *target.Unit, cluster target.Key) []*render.Object {
	unitInBase := u.OtherSide
	if unitInBase == nil {
		return r.byCluster[cluster]
	}
	return r.byUnit[unitInBase]
}

// pairByName is for a base without units: state is just the objects of one cluster before the change. It takes
// the previous version of each object from there, by name.
func pairByName(objects []objectChange, state []*model.Object) []objectChange {
	isProposed := map[model.Reference]bool{}
	for _, o := range objects {
		isProposed[o.head.Reference()] = true
	}

	byName := map[model.Reference]*render.Object{}
	var removed []*render.Object
	for _, o := range state {
		if isProposed[o.Reference()] {
			byName[o.Reference()] = &render.Object{Object: o}
		} else if hasVersionOrModule(o) {
			removed = append(removed, &render.Object{Object: o})
		}
	}
	return lists.Map(objects, func(o objectChange) objectChange {
		return objectChange{head: o.head, cluster: o.cluster, base: byName[o.head.Reference()], renameCandidates: removed}
	})
}

// hasVersionOrModule reports whether an object has a render-version annotation or a Terraform module. Only
// such objects need to be followed through a rename.
func hasVersionOrModule(o *model.Object) bool {
	return rendercheck.HasVersion(o.Value) || modulelint.ContainsModule(o)
}
