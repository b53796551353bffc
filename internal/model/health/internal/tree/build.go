package tree

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

const clusterGroup = "cluster.x-k8s.io"

// ClusterAPI is a kind of Cluster API's core group.
func ClusterAPI(kind string) model.GroupKind {
	return model.GroupKind{Group: clusterGroup, Kind: kind}
}

// Build reads the objects of a pool, and follows their references.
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

	if in.Whole {
		b.addSurroundings()
	}

	// Whether a wait is stale can depend on the Cluster, which is read last.
	for _, m := range t.Machines {
		b.silenceStaleWaits(m)
	}
	if t.Pool.Kind == "MachinePool" || t.IsControlPlane() {
		b.silenceStaleWaits(t.Pool)
	}
	if t.ControlPlane != nil {
		b.silenceStaleWaits(t.ControlPlane)
	}

	t.Owners = t.owners()
	t.Empty = t.wantsNoMachines()
	t.Availability = t.availability()
	return t
}

// builder has the only methods that write to a tree.
type builder struct{ *Tree }

func (b builder) addPool() {
	b.Pool = b.add(b.in.Pool)
	b.Workload = b.add(b.in.Workload)
	b.Infrastructure = b.addWithChildren(b.in.Infrastructure)

	if b.Pool.Kind == "MachinePool" {
		b.addParts(b.Pool, b.Pool.Find("spec", "template", "spec"))
	}
	if b.IsHostedControlPlane() {
		b.addWithChildren(b.in.Pool)
	}
}

func (b builder) addMachines() {
	for _, source := range b.in.Machines {
		m := b.add(source)

		// Most machines of a fleet are settled, and nothing behind those can be a cause.
		if b.in.Whole || !m.settled() {
			b.addParts(m, m.Find("spec"))
		}
		b.Machines = append(b.Machines, m)
	}

	for _, in := range b.in.Sets {
		set := Set{Object: b.add(in.Object), Counted: in.Counted}
		for _, m := range in.Machines {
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
	b.Parent = b.add(b.in.Parent)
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

// addParts adds the bootstrap config and the infrastructure object of a Machine or MachinePool.
func (b builder) addParts(o *Object, spec model.Value) {
	o.BootstrapConfig = b.follow(o, reference(o, spec.Find("bootstrap", "configRef")))
	o.Infrastructure = b.follow(o, reference(o, spec.Find("infrastructureRef")))
}

// add reads an object, which may be nil, unless the tree has it.
func (b builder) add(source *model.Object) *Object {
	o, known := b.objects[source]
	if !known && source != nil {
		o = b.in.read(source)
		b.objects[source] = o
		b.read = append(b.read, o)
	}
	return o
}

// addWithChildren also adds what a provider's object names or owns, at any depth.
func (b builder) addWithChildren(source *model.Object) *Object {
	o := b.add(source)
	if o == nil || o.expanded {
		return o
	}
	o.expanded = true // owner references can form a cycle

	var children []*Object
	for _, link := range provider.Links() {
		if link.From == o.Kind {
			children = append(children, b.follow(o, linkReference(o, link)))
		}
	}
	for _, owned := range b.in.Relations.owned[keyOf(source)] {
		children = append(children, b.addWithChildren(owned))
	}

	o.Children = Present(children...)
	b.addAddressPool(o)
	return o
}

// addAddressPool adds no child: a pool serves many machines, so its times and addresses say nothing about one.
func (b builder) addAddressPool(claim *Object) {
	if claim.Kind != "IPAddressClaim" || claim.Find("status", "addressRef", "name").Text() != "" {
		return
	}

	ref := reference(claim, claim.Find("spec", "poolRef"))
	switch ref.Kind {
	case "InClusterIPPool":
	case "GlobalInClusterIPPool":
		ref.Namespace = ""
	default:
		return // other providers count their addresses elsewhere
	}

	// A file gives a namespace to every kind that it does not know to have none.
	for _, pool := range b.in.Snapshot.List(ref.GroupKind, ref.Namespace) {
		if pool.Name == ref.Name {
			claim.AddressPool = b.add(pool)
			return
		}
	}
	claim.missing = append(claim.missing, b.Lacking(ref)...)
}

// follow adds the object that a reference names, or records that the input lacks it.
func (b builder) follow(from *Object, ref model.Reference) *Object {
	if target, found := b.in.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name); found && ref.Name != "" {
		return b.addWithChildren(target)
	}
	from.missing = append(from.missing, b.Lacking(ref)...)
	return nil
}

// reference reads a reference of Cluster API. It is zero if it names nothing.
func reference(from *Object, v model.Value) model.Reference {
	return named(model.RefKind(v), from.Namespace, v.Find("name").Text())
}

func named(kind model.GroupKind, namespace, name string) model.Reference {
	if name == "" {
		return model.Reference{}
	}
	return model.Reference{GroupKind: kind, Namespace: namespace, Name: name}
}

// linkReference is where a provider's link leads. That to owned objects has no name.
func linkReference(from *Object, link provider.Link) model.Reference {
	kind := targetOf(link)
	field := from.Find(link.Ref...)

	switch {
	case link.Owned:
		return model.Reference{GroupKind: kind, Namespace: from.Namespace}
	case len(link.Ref) == 0:
		return named(kind, from.Namespace, from.Name)
	case field.IsMap():
		return named(kind, cmp.Or(field.Find("namespace").Text(), from.Namespace), field.Find("name").Text())
	}

	namespace, name, _ := strings.Cut(field.Text(), "/")
	return named(kind, namespace, name)
}

func classReference(cluster *Object) model.Reference {
	topology := cluster.Find("spec", "topology")
	namespace := cmp.Or(topology.Find("classRef", "namespace").Text(), topology.Find("classNamespace").Text(), cluster.Namespace)
	name := cmp.Or(topology.Find("classRef", "name").Text(), topology.Find("class").Text())
	return named(ClusterAPI("ClusterClass"), namespace, name)
}

// owners leaves out old, empty MachineSets, whose conditions are leftovers.
func (t *Tree) owners() []*Object {
	owners := []*Object{t.Pool, t.Workload, t.Infrastructure}
	for _, set := range t.Sets {
		if set.Current || !set.empty() {
			owners = append(owners, set.Object)
		}
	}
	return Present(owners...)
}

func (s Set) empty() bool {
	desired, _ := poolspec.SizeIn(s.Value).Replicas.Int()
	return max(desired, s.Counted, len(s.Machines)) == 0
}

// read parses one object without following its references.
func (in *Input) read(source *model.Object) *Object {
	o := &Object{
		Object:   source,
		Created:  source.Find("metadata", "creationTimestamp").Time(),
		Deleted:  source.Find("metadata", "deletionTimestamp").Time(),
		Deleting: conditions.Deleting(source),
		Watched:  in.Advanced[source.Reference()],
		Current:  in.Current[source],
		Warnings: in.Relations.warningsOf(source),
	}

	// A working Node has warnings too, so they are listed, but are no cause.
	if source.GroupKind() == nodeKind && !in.Whole {
		o.Warnings = nil
	}

	o.setConditions(slices.DeleteFunc(conditions.Of(source), func(c Condition) bool { return in.meaningless(source, c) }))
	return o
}

func (o *Object) setConditions(all conditions.List) {
	o.conditions = all
	o.abnormal = abnormalConditions(all)
}

// meaningless is true for conditions that stay abnormal on a pool that is in order.
func (in *Input) meaningless(o *model.Object, c Condition) bool {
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

// abnormalConditions counts a type that both API versions have once: in its newer form,
// unless only the older one has the severity of an error, or a reason.
func abnormalConditions(all conditions.List) conditions.List {
	var abnormal conditions.List
	for i, c := range all {
		if !c.Open() {
			continue
		}
		if all[:i].Get(c.Type).Type == "" {
			abnormal = append(abnormal, c)
			continue
		}

		newer := slices.IndexFunc(abnormal, func(other Condition) bool { return other.Type == c.Type })
		if newer < 0 || abnormal[newer].Fault() {
			continue
		}
		if c.Fault() || saysMore(c, abnormal[newer]) {
			c.Changed = Earliest(c.Changed, abnormal[newer].Changed)
			abnormal[newer] = c
		}
	}
	return abnormal
}
