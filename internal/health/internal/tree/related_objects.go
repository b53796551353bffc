package tree

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var hostedControlPlaneKind = model.GroupKind{Group: wellknown.HyperShiftGroup, Kind: "HostedControlPlane"}

// addRelatedObjects adds the ClusterClass, the templates and the controllers. They are needed only to list
// everything abnormal around a pool, as `explain -o wide` does.
func (b builder) addRelatedObjects() {
	var refs []model.Reference
	if b.tree.Cluster != nil {
		refs = append(refs, classReference(b.tree.Cluster))
	}
	if b.tree.IsNodePool() {
		namespace := b.tree.InstanceReference(b.tree.Pool).Namespace
		refs = append(refs, referenceIfNamed(hostedControlPlaneKind, namespace, b.tree.Pool.Find("spec", "clusterName").Text()))
	}

	refs = append(refs, parseReference(b.tree.Pool, b.tree.MachineSpec().Find("infrastructureRef")))
	for _, owner := range b.tree.poolLevelObjects() {
		template := owner.Find("spec", "template", "spec")
		refs = append(refs, parseReference(owner, template.Find("infrastructureRef")), parseReference(owner, template.Find("bootstrap", "configRef")))
	}

	for _, o := range b.tree.orderedObjects {
		refs = append(refs, b.tree.ControllersNeededBy(o.Object)...)
	}

	for _, ref := range lists.Distinct(refs) {
		if source, found := b.in.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name); found {
			b.add(source)
		}
	}
}

// Objects returns all objects in the tree, the pool first, except the health checks of other pools.
func (t *Tree) Objects() []*Object {
	selectsPool := map[*Object]bool{}
	for _, m := range t.Machines {
		for _, check := range t.HealthChecksOf(m) {
			selectsPool[check] = true
		}
	}
	return lists.Filter(t.orderedObjects, func(o *Object) bool { return selectsPool[o] || !slices.Contains(t.healthChecks, o) })
}

// InstanceOfProvisioned reads the infrastructure machine of a Machine that shows no problem with its
// provisioning, which Build does not link. It returns nil for any other Machine, or if the input lacks it.
func (t *Tree) InstanceOfProvisioned(m *Object) *Object {
	if !m.isProvisioned() {
		return nil
	}

	ref := t.InstanceReference(m)
	source, found := t.in.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name)
	if !found {
		return nil
	}
	return t.ObjectFor(source)
}

// ReadStandalone reads an object that belongs to no pool.
func ReadStandalone(s *model.Snapshot, relations *Relations, source *model.Object) *Object {
	relations.index(s)
	in := Input{Snapshot: s, Relations: relations, Pool: source, IncludeAll: true}
	return in.read(source)
}
