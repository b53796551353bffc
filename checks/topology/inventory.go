package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// inventory indexes the objects of the base (the old state) by cluster and pool. Searching all objects
// for each pool would be quadratic.
type inventory struct {
	base    *model.Snapshot
	live    bool                // the base was read from a cluster
	workers map[poolKey]*Worker // the MachineDeployment or MachinePool of each topology entry
	// hasKind says for which clusters the base has an object of a kind.
	hasKind          map[clusterAndKind]bool
	workersByCluster map[clusterKey][]poolKey
	// controlPlanes are indexed by their cluster label.
	controlPlanes map[clusterKey]*model.Object
}

type clusterKey struct{ namespace, name string }

type poolKey struct {
	clusterKey
	kind plan.Lane // MachineDeployment or MachinePool
	name string
}

type clusterAndKind struct {
	clusterKey
	kind model.GroupKind
}

// newInventory indexes the objects of base, which may be nil. release is the newest release of Cluster API that may
// judge the change, or zero.
func newInventory(base *model.Snapshot, live bool, release install.Release) *inventory {
	inv := &inventory{
		base: base, live: live, workers: map[poolKey]*Worker{}, workersByCluster: map[clusterKey][]poolKey{},
		hasKind: map[clusterAndKind]bool{}, controlPlanes: map[clusterKey]*model.Object{},
	}
	if base == nil {
		return inv
	}
	for _, kind := range workerKinds {
		inv.addWorkers(kind.Lane)
	}
	inv.addMachines(release)
	inv.addNodes()
	for _, gk := range base.Kinds() {
		if !isControlPlaneKind(gk) {
			continue
		}
		for _, o := range inv.base.ListUnambiguous(gk) {
			if key := clusterKeyOf(o); inv.controlPlanes[key] == nil {
				inv.controlPlanes[key] = o
			}
		}
	}
	return inv
}

func clusterKeyOf(o *model.Object) clusterKey {
	name, _ := o.Label(wellknown.ClusterNameLabel)
	return clusterKey{o.Namespace, name}
}

// addWorkers finds the object of each entry in spec.topology.workers by its labels, as Cluster API's webhook
// for Clusters does. If an entry has several, the one with the lowest version counts.
func (inv *inventory) addWorkers(kind plan.Lane) {
	label := model.WorkerListOf(workerGroupKinds[kind].Kind).NameLabel
	for _, o := range inv.base.ListUnambiguous(workerGroupKinds[kind]) {
		owner := clusterKeyOf(o)
		inv.hasKind[clusterAndKind{owner, workerGroupKinds[kind]}] = true
		name, namesEntry := o.Label(label)
		ownedValue, hasOwnedLabel := o.Label(wellknown.TopologyOwnedLabel)
		isTopologyOwned := hasOwnedLabel && ownedValue == "" // Cluster API selects exactly the empty value
		if !namesEntry || !isTopologyOwned {
			continue
		}

		key := poolKey{owner, kind, name}
		w := newWorker(o)
		old := inv.workers[key]
		if old == nil {
			inv.workersByCluster[owner] = append(inv.workersByCluster[owner], key)
		}
		if old == nil || version.Older(w.version, old.version, version.BuildTags) {
			inv.workers[key] = w
		}
	}
}

func (inv *inventory) addMachines(release install.Release) {
	for _, o := range inv.base.ListUnambiguous(model.MachineKind) {
		owner := clusterKeyOf(o)
		inv.hasKind[clusterAndKind{owner, model.MachineKind}] = true
		name, ok := o.Label(wellknown.TopologyDeploymentNameLabel)
		if w := inv.workers[poolKey{owner, MachineDeployment, name}]; ok && w != nil {
			w.machines = append(w.machines, o)
			w.ignoresKubelets = release.IgnoresKubeletsOfMachines()
		}
	}
}

func (inv *inventory) addNodes() {
	for key, w := range inv.workers {
		if key.kind != MachinePool {
			continue
		}
		for _, ref := range w.Get("status", "nodeRefs").Items() {
			name := ref.Get("name").Text()
			if node, ok := inv.base.Get(nodeKind, "", name); ok && inv.mayBelongTo(node, key.clusterKey) {
				w.nodes = append(w.nodes, node)
				continue
			}
			w.missingNodes = append(w.missingNodes, name)
		}
	}
}

// mayBelongTo reports whether a Node may belong to a cluster. A live base has the management cluster's
// own Nodes, so there the annotation is required.
func (inv *inventory) mayBelongTo(node *model.Object, c clusterKey) bool {
	name, ok := node.Annotation(wellknown.ClusterNameLabel)
	if !ok {
		return !inv.live
	}
	namespace, ok := node.Annotation(nodeNamespaceAnnotation)
	return name == c.name && (!ok || namespace == c.namespace)
}

// knowsMoreThanManifest reports whether the base has objects that belong to a Cluster, or can prove
// that they do not exist.
func (inv *inventory) knowsMoreThanManifest(cluster *model.Object) bool {
	if inv.live || inv.hasRelatedObjects(cluster) {
		return true
	}
	hasCompleteListOfSomeKind := inv.base.Proves()
	return hasCompleteListOfSomeKind
}

// hasRelatedObjects reports whether a Cluster is known to have a control plane, workers or Machines.
func (inv *inventory) hasRelatedObjects(o *model.Object) bool {
	key := clusterKey{o.Namespace, o.Name}
	hasObjects := func(gk model.GroupKind) bool { return inv.hasKind[clusterAndKind{key, gk}] }
	machineKinds := []model.GroupKind{workerGroupKinds[MachineDeployment], workerGroupKinds[MachinePool], model.MachineKind}
	return inv.controlPlanes[key] != nil || o.Get("spec", "controlPlaneRef").Exists() || slices.ContainsFunc(machineKinds, hasObjects)
}

// hasAllOfKind reports whether the base has all of a cluster's objects of a kind. That is assumed if it
// has at least one.
func (inv *inventory) hasAllOfKind(gk model.GroupKind, c clusterKey) bool {
	return inv.base != nil && (inv.base.Complete(gk, c.namespace) || inv.hasKind[clusterAndKind{c, gk}])
}

// controlPlane finds the old Cluster's control plane. The result is zero if the base does not show it.
func (inv *inventory) controlPlane(c *Cluster) ControlPlane {
	if inv.base == nil {
		return ControlPlane{}
	}
	ref := c.Get("spec", "controlPlaneRef")
	if !ref.Exists() {
		return inv.unreferencedControlPlane(c)
	}

	kind, name := model.RefKind(ref), ref.Get("name").Text()
	o, ok := inv.base.Get(kind, c.Namespace, name)
	switch {
	case ok && len(o.Duplicates) == 0:
		return newControlPlane(o)
	case !ok && inv.base.Complete(kind, c.Namespace):
		return ControlPlane{versionProblem: kind.Kind + "/" + name + ", to which controlPlaneRef points, does not exist"}
	}
	return ControlPlane{}
}

// unreferencedControlPlane handles a Cluster without a controlPlaneRef. A stored Cluster gets that
// reference once the object exists. A manifest in git never has one, so there the cluster label decides.
func (inv *inventory) unreferencedControlPlane(c *Cluster) ControlPlane {
	// With a topology, it is the controller that sets infrastructureRef, so only a stored Cluster has one.
	isStored := inv.live || c.Get("spec", "infrastructureRef").Exists()
	if isStored {
		return ControlPlane{versionProblem: "the Cluster has no controlPlaneRef, so its control plane has not been created yet"}
	}
	if o := inv.controlPlanes[clusterKey{c.Namespace, c.Name}]; o != nil {
		return newControlPlane(o)
	}
	return ControlPlane{}
}
