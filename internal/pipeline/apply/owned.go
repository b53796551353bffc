package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Argo CD neither prunes an object that has an owner reference, nor deletes it with its Application: see
// GetManagedLiveObjs in gitops-engine/pkg/cache/cluster.go. Flux and Helm do both. Controllers add these owners:
//
//	NodePool                                                its HostedCluster
//	MachineDeployment, MachinePool, MachineSet, Machine     their Cluster
//	control plane, infrastructure cluster                   the Cluster that refers to them
//	infrastructure and bootstrap config of a MachinePool    that MachinePool
//	template                                                the Cluster or ClusterClass that uses it
//
// Git does not show whether the controller has done so yet. So such an object keeps its Action, for which
// the gate asks for an approval, and is only marked as one that is expected to stay.

// Unpruned describes an object that Argo CD leaves in the cluster because it has an owner.
type Unpruned struct {
	object  *Outcome
	owner   model.Reference
	purpose remainingPurpose
}

// remainingPurpose says whether anything still needs an object that has left its Application.
type remainingPurpose int

const (
	// abandoned is for an object that the user must delete by hand.
	abandoned remainingPurpose = iota
	// stillInGit is for an object that moves to another Application, for example.
	stillInGit
	// stillReferenced is for the control plane of a Cluster that stays, for example.
	stillReferenced
	// formerInstances is for the infrastructure pool of a MachinePool that now refers to another one.
	formerInstances
	// formerClusterPart is for a control plane or infrastructure cluster that its Cluster no longer refers to.
	formerClusterPart
)

// UnprunedOf returns nil unless an owner keeps Argo CD from deleting the object. The outcome may be nil.
func UnprunedOf(o *Outcome) *Unpruned {
	if o == nil {
		return nil
	}
	return o.unpruned
}

// OptsOutOfArgoCDDeletion reports whether an object's own annotation keeps it when its Application is deleted.
func OptsOutOfArgoCDDeletion(o *model.Object) bool {
	return optionIn(annotatedOptions(o), "Delete") == "false" || helmKeeps(o)
}

// markUnpruned marks the objects that leave an Application and whose owner stays.
func markUnpruned(outcomes []*Outcome) {
	if !slices.ContainsFunc(outcomes, leavesApplication) {
		return
	}
	graph := newOwnerGraph(outcomes)
	for _, o := range outcomes {
		if owner, stays := graph.remainingOwner(o, nil); stays {
			o.unpruned = &Unpruned{object: o, owner: owner, purpose: graph.purposeOf(o)}
		}
	}
}

// leavesApplication reports whether only Argo CD's pruning or finalizer could delete an object. It is false for
// one that may only look removed, as when its Application no longer renders, which nobody should delete by hand.
func leavesApplication(o *Outcome) bool {
	byOtherTool := func(base target.DeliveredObject) bool { return !definedBy(base.Unit, manifest.Application) }
	if len(o.RenderedInBase) == 0 || slices.ContainsFunc(o.RenderedInBase, byOtherTool) || o.NewForce != NoForce {
		return false
	}

	headUnit := o.RenderedInBase[0].Unit.OtherSide
	switch {
	case o.Action != MayDelete:
		return o.Action == Keep || o.Action == Delete
	case len(o.RenderedInHead) > 0:
		return o.RenderedInHead[0].Unit != headUnit
	}
	return headUnit != nil && o.Why == noLongerIncluded.With(headUnit.String(), andManualSyncMayPrune)
}

// ownerGraph finds the owners of objects, and what the change does to those.
type ownerGraph struct {
	outcomes map[objectInTarget]*Outcome
	// referrers has, for a template or another part, the objects that refer to it in the base.
	referrers map[objectInTarget][]*Outcome
	// referencedInHead has the parts that an object refers to after the change.
	referencedInHead map[objectInTarget]bool
}

type objectInTarget struct {
	ref    model.Reference
	target target.Key
}

func newOwnerGraph(outcomes []*Outcome) ownerGraph {
	g := ownerGraph{
		outcomes:         map[objectInTarget]*Outcome{},
		referrers:        map[objectInTarget][]*Outcome{},
		referencedInHead: map[objectInTarget]bool{},
	}
	for _, o := range outcomes {
		g.outcomes[objectInTarget{o.Reference, o.Target}] = o
		for _, part := range lists.FlatMap(o.Old, kinds.Parts) {
			key := objectInTarget{part.Reference, o.Target}
			g.referrers[key] = append(g.referrers[key], o)
		}
		for _, part := range lists.FlatMap(o.Desired, kinds.Parts) {
			g.referencedInHead[objectInTarget{part.Reference, o.Target}] = true
		}
	}
	return g
}

// remainingOwner returns an owner that keeps an object in the cluster. An owner outside the input is
// assumed to stay. dependents are the objects whose owners led to o, and end the search in a cycle.
func (g ownerGraph) remainingOwner(o *Outcome, dependents []*Outcome) (_ model.Reference, found bool) {
	if !leavesApplication(o) || o.mayLoseContainer || slices.Contains(dependents, o) {
		return model.Reference{}, false
	}
	goesToo := func(owner *Outcome) bool {
		return owner != nil && (owner.Action.mayDelete() || owner.Action == o.Action)
	}

	for _, ref := range g.ownersOf(o) {
		owner := g.outcomes[objectInTarget{ref, o.Target}]
		if !goesToo(owner) {
			return ref, true
		}
		if _, staysUnpruned := g.remainingOwner(owner, append(dependents, o)); staysUnpruned {
			return ref, true
		}
	}
	return model.Reference{}, false
}

// ownersOf reads the owners of a stored object, and predicts those of a manifest.
func (g ownerGraph) ownersOf(o *Outcome) []model.Reference {
	old := o.Old[0]
	switch role := kinds.RoleOf(o.GroupKind); {
	case role == kinds.Cluster:
		return nil // Only a product such as Rancher owns one, and what that does is not modelled.
	case old.Provenance() == model.Stored:
		return inventory.OwnerReferences(old)
	case role == kinds.Pool, role == kinds.Machine:
		return clusterNamedBy(old)
	}

	return lists.FlatMap(g.referrers[objectInTarget{o.Reference, o.Target}], func(referrer *Outcome) []model.Reference {
		if referrer.Kind == "MachineDeployment" || referrer.Kind == "MachineSet" {
			return clusterNamedBy(referrer.Old[0])
		}
		return []model.Reference{referrer.Reference} // A control plane stands for its Cluster.
	})
}

func clusterNamedBy(pool *model.Object) []model.Reference {
	cluster := model.Reference{GroupKind: model.ClusterKind, Namespace: pool.Namespace, Name: pool.Find("spec", "clusterName").Text()}
	if cluster.Name == "" {
		return nil
	}
	if pool.GroupKind() == model.NodePoolKind {
		cluster.GroupKind = manifest.HostedCluster
	}
	return []model.Reference{cluster}
}

func (g ownerGraph) purposeOf(o *Outcome) remainingPurpose {
	role := kinds.RoleOfPart(o.GroupKind)
	referrerStays := slices.ContainsFunc(g.referrers[objectInTarget{o.Reference, o.Target}], func(r *Outcome) bool { return len(r.RenderedInHead) > 0 })
	switch {
	case len(o.RenderedInHead) > 0:
		return stillInGit
	case g.referencedInHead[objectInTarget{o.Reference, o.Target}]:
		return stillReferenced
	case referrerStays && role == kinds.InfrastructurePool:
		return formerInstances
	case referrerStays && (role == kinds.ControlPlane || role == kinds.InfrastructureCluster):
		return formerClusterPart
	case role == kinds.ControlPlane, role == kinds.InfrastructureCluster:
		return stillReferenced // Deleting either would destroy the cluster, whatever its manifest now says.
	}
	return abandoned
}
