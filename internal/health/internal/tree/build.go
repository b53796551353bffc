package tree

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Build starts from a pool, its Machines and its Cluster, and follows their references to every object that
// can explain a problem, for example from a Machine to its Metal3Machine and on to the BareMetalHost.
// A reference whose target is not in the input is recorded, so that a live run can fetch it.
func Build(in Input) *Tree {
	if in.Relations == nil {
		in.Relations = &Relations{}
	}
	in.Relations.index(in.Snapshot)

	t := &Tree{Facts: in.Facts, in: in, objects: map[*model.Object]*Object{}}
	b := builder{tree: t, in: &t.in}
	b.addPool()
	b.addMachines()
	b.addCluster()
	if in.WorkloadCluster != nil {
		b.addWorkloadNodes(in.WorkloadCluster)
	} else {
		b.addNodes(in.Relations.nodes)
	}
	b.addInPlaceStateOfNodes()

	if in.IncludeAll {
		b.addRelatedObjects()
	}

	// Drop the conditions that wait for something that is done by now. That depends on the Cluster, so
	// it is last.
	for _, m := range t.Machines {
		b.dropStaleWaits(m)
	}
	if t.Pool.Kind == "MachinePool" || t.IsControlPlane() {
		b.dropStaleWaits(t.Pool)
	}
	if t.ControlPlane != nil {
		b.dropStaleWaits(t.ControlPlane)
	}

	t.PoolLevelObjects = t.poolLevelObjects()
	t.WantsNoMachines = t.wantsNoMachines()
	t.Availability = t.availability()
	t.AllNodesAreDown = t.allNodesAreDown()
	t.WorkloadClusterIsUnreachable = t.workloadClusterIsUnreachable()
	t.IsUpdatingInPlace = t.isUpdatingInPlace()
	t.RolloutIsInDoubt = t.rolloutIsInDoubt()
	return t
}

// builder has the only methods that write to a tree.
type builder struct {
	tree *Tree
	in   *Input
}

func (b builder) addPool() {
	b.tree.Pool = b.add(b.in.Pool)
	b.tree.ClusterAPIPool = b.add(b.in.ClusterAPIPool)
	b.tree.Infrastructure = b.addWithChildren(b.in.Infrastructure)

	if b.tree.Pool.Kind == "MachinePool" {
		b.addBootstrapAndInfrastructure(b.tree.Pool, b.tree.Pool.Find("spec", "template", "spec"))
	}
	if b.tree.IsHostedControlPlane() {
		b.addWithChildren(b.in.Pool)
	}
}

func (b builder) addMachines() {
	needsNoNodes := b.in.Manager == ManagedByControlPlane && kubelet.ServesWithoutNodes(b.in.Pool)
	for _, source := range b.in.Machines {
		m := b.add(source)
		if needsNoNodes && kubelet.LacksOnlyNode(source) {
			m.acceptMissingNode()
		}

		// Most machines are provisioned, and the provider's objects of those cannot explain a problem.
		if b.in.IncludeAll || !m.isProvisioned() {
			b.addBootstrapAndInfrastructure(m, m.Find("spec"))
		}
		b.tree.Machines = append(b.tree.Machines, m)
	}

	for _, inputSet := range b.in.Sets {
		set := Set{Object: b.add(inputSet.Object), Counted: inputSet.Counted}
		for _, m := range inputSet.Machines {
			set.Machines = append(set.Machines, b.add(m))
		}
		b.tree.Sets = append(b.tree.Sets, set)
	}

	if len(b.tree.Machines) > 0 {
		for _, check := range b.in.Relations.healthChecks[clusterKeyOf(b.in.Machines[0])] {
			b.tree.healthChecks = append(b.tree.healthChecks, b.add(check))
		}
	}
}

func (b builder) addCluster() {
	b.tree.ParentCluster = b.add(b.in.Parent)
	b.tree.Cluster = b.add(b.in.Cluster)
	if b.tree.Cluster == nil {
		return
	}

	b.tree.ClusterInfrastructure = b.follow(b.tree.Cluster, b.tree.ClusterInfrastructureReference())
	b.tree.ControlPlane = b.follow(b.tree.Cluster, b.tree.ControlPlaneReference())

	if c := b.tree.Cluster.Condition(conditions.TopologyReconciled); c.Type != "" && !c.True() {
		b.tree.Class = b.follow(b.tree.Cluster, classReference(b.tree.Cluster))
	}
}

func (b builder) addBootstrapAndInfrastructure(o *Object, spec model.Value) {
	o.BootstrapConfig = b.follow(o, parseReference(o, spec.Find("bootstrap", "configRef")))
	o.Infrastructure = b.follow(o, parseReference(o, spec.Find("infrastructureRef")))
}

// add reads an object into the tree once. It returns nil for nil.
func (b builder) add(source *model.Object) *Object {
	o, known := b.tree.objects[source]
	if !known && source != nil {
		o = b.in.read(source)
		b.tree.objects[source] = o
		b.tree.orderedObjects = append(b.tree.orderedObjects, o)
	}
	return o
}

// addWithChildren also adds what a provider's object names or owns, at any depth.
func (b builder) addWithChildren(source *model.Object) *Object {
	o := b.add(source)
	if o == nil || o.childrenAdded {
		return o
	}
	o.childrenAdded = true // owner references can form a cycle

	var children []*Object
	for _, link := range provider.Links() {
		if link.From == o.Kind {
			children = append(children, b.followLink(o, link))
		}
	}
	for _, owned := range b.in.Relations.owned[keyOf(source)] {
		children = append(children, b.addWithChildren(owned))
	}

	o.Children = DistinctNonNil(children...)
	b.addAddressPool(o)
	return o
}

// followLink adds the object behind a provider's object. If the input lacks one that a field names, its
// Events are still of use: kubectl get cluster-api,events saves those of a HetznerBareMetalHost, but not the host.
func (b builder) followLink(from *Object, link provider.Link) *Object {
	ref := linkReference(from, link)
	child := b.follow(from, ref)
	if child != nil || len(link.Ref) == 0 || ref.Name == "" {
		return child
	}

	from.MissingChildren = append(from.MissingChildren, ref)
	for _, source := range b.in.Relations.events[objectKey{ref.Kind, ref.Namespace, ref.Name}] {
		event := readEvent(source)
		event.Message = ref.Kind + " " + ref.Name + ": " + event.Message
		from.Warnings = append(from.Warnings, event)
	}
	return nil
}

// addAddressPool links an unfulfilled IPAddressClaim to its pool. The pool is not a child, because it
// serves many machines, and its times say nothing about one.
func (b builder) addAddressPool(claim *Object) {
	if claim.Kind != "IPAddressClaim" || claim.Find("status", "addressRef", "name").Text() != "" {
		return
	}

	ref := parseReference(claim, claim.Find("spec", "poolRef"))
	switch ref.Kind {
	case "InClusterIPPool":
		// It is in the claim's namespace.
	case "GlobalInClusterIPPool":
		ref.Namespace = ""
	default:
		return // other providers count their addresses elsewhere
	}

	// List instead of Get: an unknown cluster-scoped kind gets a namespace when it is read from a file.
	for _, pool := range b.in.Snapshot.List(ref.GroupKind, ref.Namespace) {
		if pool.Name == ref.Name {
			claim.AddressPool = b.add(pool)
			return
		}
	}
	claim.unresolved = append(claim.unresolved, b.tree.NotInInput(ref)...)
}

// follow adds the object that a reference names, or records that the input lacks it.
func (b builder) follow(from *Object, ref model.Reference) *Object {
	if target, found := b.in.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name); found && ref.Name != "" {
		return b.addWithChildren(target)
	}
	from.unresolved = append(from.unresolved, b.tree.NotInInput(ref)...)
	return nil
}

// poolLevelObjects returns the pool, the objects behind it, and its MachineSets except old, empty ones,
// whose conditions are stale.
func (t *Tree) poolLevelObjects() []*Object {
	objects := []*Object{t.Pool, t.ClusterAPIPool, t.Infrastructure}
	for _, set := range t.Sets {
		if set.UpToDate || !set.isEmpty() {
			objects = append(objects, set.Object)
		}
	}
	return DistinctNonNil(objects...)
}

func (s Set) isEmpty() bool {
	desired, _ := poolspec.SizeIn(s.Value).Replicas.Int()
	return max(desired, s.Counted, len(s.Machines)) == 0
}
