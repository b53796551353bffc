package tree

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// ClusterAPIKind returns a kind of Cluster API's core group.
func ClusterAPIKind(kind string) model.GroupKind {
	return model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: kind}
}

// Build links a pool's objects (Machines, Cluster, providers' objects, Nodes) by following their
// references.
func Build(in Input) *Tree {
	if in.Relations == nil {
		in.Relations = &Relations{}
	}
	in.Relations.index(in.Snapshot)

	t := &Tree{Facts: in.Facts, in: in, objects: map[*model.Object]*Object{}}
	b := builder{t}
	b.addPool()
	b.addMachines()
	b.addCluster()
	if in.WorkloadCluster != nil {
		b.addWorkloadNodes(in.WorkloadCluster)
	} else {
		b.addNodes(in.Relations.nodes)
	}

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
	return t
}

// builder has the only methods that write to a tree.
type builder struct{ *Tree }

func (b builder) addPool() {
	b.Pool = b.add(b.in.Pool)
	b.ClusterAPIPool = b.add(b.in.ClusterAPIPool)
	b.Infrastructure = b.addWithChildren(b.in.Infrastructure)

	if b.Pool.Kind == "MachinePool" {
		b.addBootstrapAndInfrastructure(b.Pool, b.Pool.Find("spec", "template", "spec"))
	}
	if b.IsHostedControlPlane() {
		b.addWithChildren(b.in.Pool)
	}
}

func (b builder) addMachines() {
	for _, source := range b.in.Machines {
		m := b.add(source)

		// Most machines are provisioned, and the provider's objects of those cannot explain a problem.
		if b.in.IncludeAll || !m.isProvisioned() {
			b.addBootstrapAndInfrastructure(m, m.Find("spec"))
		}
		b.Machines = append(b.Machines, m)
	}

	for _, inputSet := range b.in.Sets {
		set := Set{Object: b.add(inputSet.Object), Counted: inputSet.Counted}
		for _, m := range inputSet.Machines {
			set.Machines = append(set.Machines, b.add(m))
		}
		b.Sets = append(b.Sets, set)
	}

	if len(b.Machines) > 0 {
		for _, check := range b.in.Relations.healthChecks[clusterKeyOf(b.in.Machines[0])] {
			b.healthChecks = append(b.healthChecks, b.add(check))
		}
	}
}

func (b builder) addCluster() {
	b.ParentCluster = b.add(b.in.Parent)
	b.Cluster = b.add(b.in.Cluster)
	if b.Cluster == nil {
		return
	}

	b.ClusterInfrastructure = b.follow(b.Cluster, b.ClusterInfrastructureReference())
	b.ControlPlane = b.follow(b.Cluster, b.ControlPlaneReference())

	if c := b.Cluster.Condition(conditions.TopologyReconciled); c.Type != "" && !c.True() {
		b.Class = b.follow(b.Cluster, classReference(b.Cluster))
	}
}

func (b builder) addBootstrapAndInfrastructure(o *Object, spec model.Value) {
	o.BootstrapConfig = b.follow(o, parseReference(o, spec.Find("bootstrap", "configRef")))
	o.Infrastructure = b.follow(o, parseReference(o, spec.Find("infrastructureRef")))
}

// add reads an object into the tree once. It returns nil for nil.
func (b builder) add(source *model.Object) *Object {
	o, known := b.objects[source]
	if !known && source != nil {
		o = b.in.read(source)
		b.objects[source] = o
		b.orderedObjects = append(b.orderedObjects, o)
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
			children = append(children, b.follow(o, linkReference(o, link)))
		}
	}
	for _, owned := range b.in.Relations.owned[keyOf(source)] {
		children = append(children, b.addWithChildren(owned))
	}

	o.Children = DistinctNonNil(children...)
	b.addAddressPool(o)
	return o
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
	claim.unresolved = append(claim.unresolved, b.NotInInput(ref)...)
}

// follow adds the object that a reference names, or records that the input lacks it.
func (b builder) follow(from *Object, ref model.Reference) *Object {
	if target, found := b.in.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name); found && ref.Name != "" {
		return b.addWithChildren(target)
	}
	from.unresolved = append(from.unresolved, b.NotInInput(ref)...)
	return nil
}

// parseReference parses a reference in the namespace of from. It is zero if it has no name.
func parseReference(from *Object, v model.Value) model.Reference {
	return referenceIfNamed(model.RefKind(v), from.Namespace, v.Find("name").Text())
}

func referenceIfNamed(kind model.GroupKind, namespace, name string) model.Reference {
	if name == "" {
		return model.Reference{}
	}
	return model.Reference{GroupKind: kind, Namespace: namespace, Name: name}
}

// linkReference follows a provider.Link, which says how one provider's kind refers to another. A
// reference to owned objects has no name.
func linkReference(from *Object, link provider.Link) model.Reference {
	kind := targetOf(link)
	field := from.Find(link.Ref...)

	switch {
	case link.Owned:
		return model.Reference{GroupKind: kind, Namespace: from.Namespace}
	case len(link.Ref) == 0: // the target has the same name
		return referenceIfNamed(kind, from.Namespace, from.Name)
	case field.IsMap():
		return referenceIfNamed(kind, cmp.Or(field.Find("namespace").Text(), from.Namespace), field.Find("name").Text())
	}

	// The field has the form NAMESPACE/NAME.
	namespace, name, _ := strings.Cut(field.Text(), "/")
	return referenceIfNamed(kind, namespace, name)
}

func classReference(cluster *Object) model.Reference {
	topology := cluster.Find("spec", "topology")
	namespace := cmp.Or(topology.Find("classRef", "namespace").Text(), topology.Find("classNamespace").Text(), cluster.Namespace)
	name := cmp.Or(topology.Find("classRef", "name").Text(), topology.Find("class").Text())
	return referenceIfNamed(ClusterAPIKind("ClusterClass"), namespace, name)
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

// read parses one object without following its references.
func (in *Input) read(source *model.Object) *Object {
	o := &Object{
		Object:         source,
		CreatedAt:      source.Find("metadata", "creationTimestamp").Time(),
		DeletedAt:      source.Find("metadata", "deletionTimestamp").Time(),
		Deleting:       conditions.IsDeleting(source),
		ProgressSeenAt: in.ProgressSeenAt[source.Reference()],
		UpToDate:       in.UpToDate[source],
		Warnings:       in.Relations.warningsOf(source),
	}

	// A working Node has warnings too, so they are only read for the full listing.
	if source.GroupKind() == nodeKind && !in.IncludeAll {
		o.Warnings = nil
	}

	o.setConditions(slices.DeleteFunc(conditions.Of(source), func(c Condition) bool { return in.isFalseAlarm(source, c) }))
	return o
}

func (o *Object) setConditions(all conditions.List) {
	o.conditions = all
	o.abnormal = abnormalConditions(all)
}

// isFalseAlarm reports whether a condition stays abnormal even on a healthy pool.
func (in *Input) isFalseAlarm(o *model.Object, c Condition) bool {
	// HyperShift gives Machines the version of OpenShift, which no kubelet has.
	if in.Pool.Kind == "NodePool" && c.KubeletDiffers() {
		return c.Role() == conditions.Progress
	}

	// With external etcd, a KubeadmControlPlane never writes this again once it is initialized.
	if c.Type == "EtcdClusterHealthy" && c.Status == "Unknown" {
		return o.Find("spec", "kubeadmConfigSpec", "clusterConfiguration", "etcd", "external").Exists()
	}
	return false
}

// abnormalConditions returns the abnormal (Open) conditions, each type once. If both API versions have
// a type, the newer one wins, unless only the older reports a failure (Fault) or has a reason.
func abnormalConditions(all conditions.List) conditions.List {
	var abnormal conditions.List
	for i, c := range all {
		if !c.Open() {
			continue
		}
		isFirstOfType := all[:i].Get(c.Type).Type == ""
		if isFirstOfType {
			abnormal = append(abnormal, c)
			continue
		}

		newer := slices.IndexFunc(abnormal, func(other Condition) bool { return other.Type == c.Type })
		if newer < 0 || abnormal[newer].Fault() {
			continue
		}
		if c.Fault() || isMoreSpecific(c, abnormal[newer]) {
			c.Changed = Earliest(c.Changed, abnormal[newer].Changed)
			abnormal[newer] = c
		}
	}
	return abnormal
}
