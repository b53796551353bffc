package propagation

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// workerList is a list of pools in a topology, with the label that names a pool's entry.
type workerList struct {
	kind         model.GroupKind
	field, label string
}

var workerLists = []workerList{
	{pools.MachineDeploymentKind, "machineDeployments", wellknown.TopologyDeploymentNameLabel},
	{pools.MachinePoolKind, "machinePools", wellknown.TopologyPoolNameLabel},
}

// EntryOf returns the name of a worker pool in its Cluster's topology. For a control plane, worker is false.
func EntryOf(o *model.Object) (entry string, worker bool) {
	for _, l := range workerLists {
		if o.GroupKind() == l.kind {
			entry, _ = o.Label(l.label)
			return entry, true
		}
	}
	return "", false
}

func hasTopology(cluster *model.Object) bool {
	return cluster.Get("spec", "topology").Exists() && !isDeleting(cluster)
}

// topologyPool is a pool that the topology of its Cluster manages.
type topologyPool struct {
	Pool
	cluster *model.Object
}

// traceClusterPools records, for each pool of Cluster API, the first place where an edit is still on
// its way: the ClusterClass, the Cluster, the generated objects, or the pool itself. A zero Delay means
// Arrived.
func (t *trace) traceClusterPools(ctx context.Context, list []Pool) error {
	if err := t.fetchMissing(ctx, lists.Map(list, instanceGroupOf)); err != nil {
		return err
	}
	var topologyPools []topologyPool
	for _, p := range list {
		t.tracer.hadPools[clusterOf(p)] = true
		if isDeleting(p.Object) {
			continue
		}
		cluster := t.find(clusterOf(p))
		entry, worker := EntryOf(p.Object)
		switch {
		case cluster == nil || !hasTopology(cluster):
			t.record(p, t.ownEditDelay(p))
		case worker && entry == "":
			t.record(p, t.ownEditDelay(p))
		default:
			topologyPools = append(topologyPools, topologyPool{p, cluster})
		}
	}

	classes, err := t.readClasses(ctx, topologyPools)
	if err != nil {
		return err
	}
	var toCompare []topologyPool
	for _, m := range topologyPools {
		d := firstDelay(classes[model.ClassOf(m.cluster)].unobservedDelay(), topologyDelay(m.cluster), m.removalDelay())
		if poolspec.TopologyPause(m.cluster).Active() {
			// Nobody reconciles the edit that paused the topology, so ignore the generation. The
			// comparison finds other edits.
			d = whilePaused(firstDelay(m.removalDelay(), m.versionDelay()))
		}
		if d.Stage == Arrived {
			toCompare = append(toCompare, m)
		}
		t.record(m.Pool, d)
	}

	differences, err := t.compareWithClasses(ctx, toCompare, classes)
	for _, m := range toCompare {
		t.record(m.Pool, differences[m.Reference()], t.ownEditDelay(m.Pool))
	}
	return err
}

func clusterOf(p Pool) model.Reference {
	return model.Reference{GroupKind: pools.ClusterKind, Namespace: p.Namespace, Name: p.Cluster}
}

// ownEditDelay returns the delay of an edit of the pool itself, or of the instance group of a MachinePool.
func (t *trace) ownEditDelay(p Pool) Delay {
	var unfinished Delay
	if done, ok := p.Get("status", "observedGeneration").Int(); ok && done < generation(p.Object) {
		unfinished = newDelay(Underway, p.Object, "NotReconciled", "its controller has not finished reconciling generation %d", generation(p.Object))
	}
	d := firstDelay(unobservedDelay(p.Object), unfinished, t.instanceGroupDelay(p))
	if poolspec.PauseOf(p.Object, t.find(clusterOf(p)), t.input.Now).Active() {
		return whilePaused(d)
	}
	return d
}

func topologyCondition(cluster *model.Object) (conditions.Condition, bool) {
	c := conditions.Of(cluster).Get(conditions.TopologyReconciled)
	return c, c.Type != ""
}

// topologyDelay reads the condition TopologyReconciled, which the topology controller writes after the
// pools. The Cluster's status.observedGeneration comes from another controller. Other reasons for a
// false condition concern upgrades, which the health of a pool covers.
func topologyDelay(cluster *model.Object) Delay {
	c, found := topologyCondition(cluster)
	switch {
	case !found && !cluster.Get("spec", "controlPlaneRef").Exists():
		return notObserved(cluster)
	case !found:
		return unobservedDelay(cluster)
	case c.ObservedGeneration > 0 && c.ObservedGeneration < generation(cluster):
		return notObserved(cluster)
	case c.ObservedGeneration == 0 && unobservedDelay(cluster).Stage == Unseen:
		return notObserved(cluster)
	case conditions.ClassifyTopology(c) == conditions.TopologyAwaitsClass:
		return newDelay(Unseen, cluster, c.Reason, "%s", c.Summary())
	case conditions.ClassifyTopology(c) == conditions.TopologyFails:
		return newDelay(Failed, cluster, c.Reason, "%s", conditions.Quote(c))
	}
	return Delay{}
}

// removalDelay is the delay of a pool that its topology no longer lists.
func (m topologyPool) removalDelay() Delay {
	entry, _ := EntryOf(m.Object)
	for _, l := range workerLists {
		if l.kind == m.GroupKind() && !slices.Contains(l.entries(m.cluster), entry) {
			return newDelay(Underway, m.cluster, "NotDeleted", "pool %s was removed from the topology, and is not deleted yet", entry)
		}
	}
	return Delay{}
}

// versionDelay is the delay of a pool that has yet to get the version of its topology.
func (m topologyPool) versionDelay() Delay {
	topology := m.cluster.Get("spec", "topology")
	want := topology.Get("version").Text()
	entry, _ := EntryOf(m.Object)
	for _, l := range workerLists {
		for _, item := range topology.Get("workers", l.field).Items() {
			if l.kind == m.GroupKind() && item.Get("name").Text() == entry {
				want = cmp.Or(item.Get("version").Text(), want)
			}
		}
	}
	if want == versionOf(m.Object) {
		return Delay{}
	}
	return newDelay(Underway, m.cluster, "UpgradePending", "version %s has not reached the pool yet", want)
}

func (l workerList) entries(cluster *model.Object) []string {
	var names []string
	for _, entry := range cluster.Get("spec", "topology", "workers", l.field).Items() {
		names = append(names, entry.Get("name").Text())
	}
	return names
}

// entryKey names a worker pool by its place in a topology.
type entryKey struct{ kind, namespace, cluster, entry string }

// traceMissingPools records a delay for each Cluster that may still create a pool.
func (t *trace) traceMissingPools(ctx context.Context) error {
	if err := t.fetchMissing(ctx, lists.Map(t.input.FullySelected, controlPlaneOf)); err != nil {
		return err
	}
	exists := map[entryKey]bool{}
	for _, l := range workerLists {
		for _, o := range t.input.Snapshot.List(l.kind, "") {
			entry, _ := o.Label(l.label)
			exists[entryKey{o.Kind, o.Namespace, o.Get("spec", "clusterName").Text(), entry}] = true
		}
	}
	for _, cluster := range t.input.PartlySelected {
		if d := topologyDelay(cluster); hasTopology(cluster) && d.Stage == Unseen {
			t.result.Clusters[cluster.Reference()] = d
		}
	}
	for _, cluster := range t.input.FullySelected {
		d := t.missingPoolDelay(cluster, exists)
		if d.Stage == Arrived {
			continue
		}
		if hasTopology(cluster) {
			d = firstDelay(topologyDelay(cluster), d)
		}
		t.result.Clusters[cluster.Reference()] = d
	}
	return nil
}

func controlPlaneOf(cluster *model.Object) model.Reference {
	return referenceIn(cluster.Namespace, cluster.Get("spec", "controlPlaneRef"))
}

// missingPoolDelay names the first pool that a Cluster asks for and does not have.
func (t *trace) missingPoolDelay(cluster *model.Object, exists map[entryKey]bool) Delay {
	awaitsFirstPool := t.input.NeedsPool && !t.tracer.hadPools[cluster.Reference()]
	controlPlane := controlPlaneOf(cluster)
	controlPlaneAbsent := controlPlane.Name != "" && t.find(controlPlane) == nil
	switch {
	case isDeleting(cluster) && awaitsFirstPool:
		return newDelay(Underway, cluster, "NotDeleted", "it has no pools, and is being deleted")
	case isDeleting(cluster):
		return Delay{}
	case controlPlaneAbsent && !t.input.Snapshot.Complete(controlPlane.GroupKind, controlPlane.Namespace):
		return newDelay(Underway, cluster, "NotServed", "its control plane is a %s, a kind that is not served or cannot be read", controlPlane.Kind)
	case controlPlaneAbsent, controlPlane.Name == "" && hasTopology(cluster):
		return newDelay(Underway, cluster, "NotCreated", "its control plane is not created yet")
	}
	for _, l := range workerLists {
		for _, entry := range l.entries(cluster) {
			if !exists[entryKey{l.kind.Kind, cluster.Namespace, cluster.Name, entry}] {
				return newDelay(Underway, cluster, "NotCreated", "pool %s is not created yet", entry)
			}
		}
	}
	if awaitsFirstPool {
		return newDelay(Underway, cluster, "NotCreated", "it has no pool yet")
	}
	return Delay{}
}
