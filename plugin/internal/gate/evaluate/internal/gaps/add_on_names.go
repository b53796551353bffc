package gaps

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Most add-ons have a ConfigMap whose name a hidden value could set, for example to the "kubelet" in a NodePool's
// spec.config. If git delivers that ConfigMap elsewhere, the add-on is assumed not to take it over. If
// git does not, the add-on may be its source. The same holds for the Namespace of a pool.

// neededObjects are the Namespaces and ConfigMaps of pools, in either revision.
type neededObjects struct {
	configMaps map[string]bool
	namespaces func() pipeline.PoolNamespaces
	// undelivered has, by kind, those that git does not deliver to the pool's management cluster. It leaves out the
	// destinations of ungenerated Applications, which Argo CD often creates itself.
	undelivered map[string][]neededObject
}

// neededObject is an object, and the management cluster in which a pool needs it.
type neededObject struct {
	model.Reference
	cluster target.Key
}

func (n neededObjects) add(ref neededObject, isDelivered bool) {
	if ref.GroupKind == manifest.ConfigMap {
		n.configMaps[ref.Name], n.configMaps[kinds.AnyName] = true, true
	}
	if !isDelivered {
		n.undelivered[ref.Kind] = append(n.undelivered[ref.Kind], ref)
	}
}

func (n neededObjects) has(o *render.Object) bool { return n.includes(o.Link()) }

func (n neededObjects) includes(link kinds.Link) bool {
	return link.Kind == manifest.ConfigMap.Kind && n.configMaps[link.Name] || link.Kind == manifest.Namespace.Kind && n.namespaces().Has(link.Name)
}

// mayBeUndelivered reports whether an object in a cluster, under another name, may be one that git seems to lack.
func (n neededObjects) mayBeUndelivered(o *render.Object, cluster target.Key) bool {
	return slices.ContainsFunc(n.undelivered[o.Kind], func(lacking neededObject) bool {
		return lacking.Namespace == o.Namespace && lacking.cluster.MayBeSame(cluster)
	})
}

// mayChangeWith reports whether an untraced add-on changes, and may have one of the objects.
func (n neededObjects) mayChangeWith(addOn *target.Unit) bool {
	mayBeNeeded := func(link kinds.Link) bool {
		return n.includes(link) || link.Name == render.ComputedName && len(n.undelivered[link.Kind]) > 0
	}
	return slices.ContainsFunc(addOn.Gaps, func(gap render.Gap) bool {
		return gap.IsUntracedAddOn() && !addOn.OtherSide.HasEqualGap(gap) && slices.ContainsFunc(gap.Listed, mayBeNeeded)
	})
}

// AnyDeliversPoolDependency reports whether one of the units renders the Namespace or a ConfigMap of a pool.
func AnyDeliversPoolDependency(change *pipeline.Change, units []*target.Unit, machineKinds kinds.Set) bool {
	needed := findNeededObjects(change, machineKinds)
	return slices.ContainsFunc(units, func(u *target.Unit) bool { return slices.ContainsFunc(u.Objects, needed.has) })
}

func findNeededObjects(change *pipeline.Change, machineKinds kinds.Set) neededObjects {
	needed := neededObjects{configMaps: map[string]bool{}, undelivered: map[string][]neededObject{}}
	needed.namespaces = sync.OnceValue(func() pipeline.PoolNamespaces { return change.PoolNamespaces(machineKinds) })
	inHead := findDeliveries(change.Units.Head)
	addPools := func(units []*target.Unit, delivered deliveries) {
		for _, u := range target.DeliveredUnits(units) {
			reachesPool := func(to target.Key) bool { return to.MayBeSame(u.Target) }
			for _, o := range u.Objects {
				for _, ref := range namespaceAndConfigMapsOf(o.Object, machineKinds) {
					needed.add(neededObject{Reference: ref, cluster: u.Target}, slices.ContainsFunc(delivered[ref], reachesPool))
				}
			}
		}
	}

	addPools(change.Units.Head, inHead)
	if !change.BaseIsPlain() {
		addPools(change.Units.Base, findDeliveries(change.Units.Base))
	}
	for _, o := range change.StoredObjects() { // A cluster has these objects, whoever delivered them.
		for _, ref := range namespaceAndConfigMapsOf(o, machineKinds) {
			needed.add(neededObject{Reference: ref}, len(inHead[ref]) > 0)
		}
	}
	return needed
}

// namespaceAndConfigMapsOf lists the Namespace of a pool or cluster, if that can be deleted, and the ConfigMaps that
// HyperShift gives its nodes. It returns nothing for other objects.
func namespaceAndConfigMapsOf(o *model.Object, machineKinds kinds.Set) (refs []model.Reference) {
	gk := o.GroupKind()
	if gk == model.NodePoolKind || gk == manifest.HostedCluster {
		refs = lists.Filter(kinds.NodeContent(o), func(ref model.Reference) bool { return ref.GroupKind == manifest.ConfigMap })
	}
	if kinds.HasMachines(gk, machineKinds) && manifest.CanDeleteNamespace(o.Namespace) {
		refs = append(refs, model.Reference{GroupKind: manifest.Namespace, Name: o.Namespace})
	}
	return refs
}

// deliveries has the management clusters that get each ConfigMap and Namespace.
type deliveries map[model.Reference][]target.Key

func findDeliveries(units []*target.Unit) deliveries {
	found := deliveries{}
	for _, u := range target.DeliveredUnits(units) {
		isApplied := !u.NotApplied && u.Kind != string(discover.Chart)
		if !isApplied || slices.ContainsFunc(u.Gaps, render.Gap.IsUntracedAddOn) {
			continue
		}
		for _, o := range u.Objects {
			ref := o.Reference()
			if manifest.IsNamespace(ref.GroupKind) {
				ref = model.Reference{GroupKind: manifest.Namespace, Name: o.Name}
			}
			if ref.GroupKind == manifest.Namespace || ref.GroupKind == manifest.ConfigMap {
				found[ref] = append(found[ref], u.Target)
			}
		}
	}
	return found
}
