package tree

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var hostedControlPlaneKind = model.GroupKind{Group: "hypershift.openshift.io", Kind: "HostedControlPlane"}

// addSurroundings adds what no step reads: the class, the templates and the controllers.
func (b builder) addSurroundings() {
	var refs []model.Reference
	if b.Cluster != nil {
		refs = append(refs, classReference(b.Cluster))
	}
	if b.IsNodePool() {
		namespace := b.InstanceReference(b.Pool).Namespace
		refs = append(refs, named(hostedControlPlaneKind, namespace, b.Pool.Find("spec", "clusterName").Text()))
	}

	refs = append(refs, reference(b.Pool, b.MachineSpec().Find("infrastructureRef")))
	for _, owner := range b.owners() {
		template := owner.Find("spec", "template", "spec")
		refs = append(refs, reference(owner, template.Find("infrastructureRef")), reference(owner, template.Find("bootstrap", "configRef")))
	}

	for _, o := range b.read {
		refs = append(refs, b.ControllersNeededBy(o.Object)...)
	}

	for _, ref := range lists.Distinct(refs) {
		if source, found := b.in.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name); found {
			b.add(source)
		}
	}
}

// Objects lists all that were read, the pool first. It leaves out the health checks of other pools.
func (t *Tree) Objects() []*Object {
	own := map[*Object]bool{}
	for _, m := range t.Machines {
		for _, check := range t.HealthChecksOf(m) {
			own[check] = true
		}
	}
	return lists.Filter(t.read, func(o *Object) bool { return own[o] || !slices.Contains(t.healthChecks, o) })
}

// Alone reads an object that belongs to no pool.
func Alone(s *model.Snapshot, relations *Relations, source *model.Object) *Object {
	relations.index(s)
	in := Input{Snapshot: s, Relations: relations, Pool: source, Whole: true}
	return in.read(source)
}
