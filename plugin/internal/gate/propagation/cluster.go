package propagation

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// workerList is a list of pools in a topology, with the label that names a pool's entry.
type workerList struct {
	kind         model.GroupKind
	field, label string
}

var workerLists = []workerList{
	{pools.MachineDeploymentKind, "machineDeployments", "topology.cluster.x-k8s.io/deployment-name"},
	{pools.MachinePoolKind, "machinePools", "topology.cluster.x-k8s.io/pool-name"},
}

// EntryOf is the name of a worker pool in its topology. Control planes are no workers.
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
	return cluster.Get("spec", "topology").Exists() && !deleting(cluster)
}

// member is a pool that the topology of its Cluster manages.
type member struct {
	Pool
	cluster *model.Object
}

func (t *trace) clusterPools(ctx context.Context, list []Pool) error {
	if err := t.fetchMissing(ctx, lists.Map(list, groupOf)); err != nil {
		return err
	}
	var members []member
	for _, p := range list {
		t.populated[clusterOf(p)] = true
		if deleting(p.Object) {
			continue
		}
		cluster := t.find(clusterOf(p))
		entry, worker := EntryOf(p.Object)
		switch {
		case cluster == nil || !hasTopology(cluster):
			t.record(p, t.ownEdit(p))
		case worker && entry == "":
			t.record(p, t.ownEdit(p))
		default:
			members = append(members, member{p, cluster})
		}
	}
	classes, err := t.readClasses(ctx, members)
	if err != nil {
		return err
	}
	var open []member
	for _, m := range members {
		d := first(classes[model.ClassOf(m.cluster)].unseen(), topologyDelay(m.cluster), m.removed())
		if poolspec.TopologyPause(m.cluster).Active() {
			// The pause is itself an edit that nobody reconciles. The comparison shows any other.
			d = whilePaused(first(m.removed(), m.pendingVersion()))
		}
		if d.Stage == Arrived {
			open = append(open, m)
		}
		t.record(m.Pool, d)
	}
	differences, err := t.compare(ctx, open, classes)
	for _, m := range open {
		t.record(m.Pool, differences[m.Reference()], t.ownEdit(m.Pool))
	}
	return err
}

func clusterOf(p Pool) model.Reference {
	return model.Reference{GroupKind: pools.ClusterKind, Namespace: p.Namespace, Name: p.Cluster}
}

// ownEdit follows an edit of the pool itself, or of the instance group of a MachinePool.
func (t *trace) ownEdit(p Pool) Delay {
	var unfinished Delay
	if done, ok := p.Get("status", "observedGeneration").Int(); ok && done < generation(p.Object) {
		unfinished = delay(Underway, p.Object, "NotReconciled", "its controller has not finished reconciling generation %d", generation(p.Object))
	}
	d := first(unseen(p.Object), unfinished, t.instanceGroup(p))
	if poolspec.PauseOf(p.Object, t.find(clusterOf(p)), t.Now).Active() {
		return whilePaused(d)
	}
	return d
}

func topologyCondition(cluster *model.Object) (conditions.Condition, bool) {
	c := conditions.Of(cluster).Get(conditions.TopologyReconciled)
	return c, c.Type != ""
}

// topologyDelay reads TopologyReconciled, which the topology controller writes after the
// pools. The Cluster's status.observedGeneration is written by another controller. Other
// reasons for a false condition concern upgrades, which the health of a pool covers.
func topologyDelay(cluster *model.Object) Delay {
	c, found := topologyCondition(cluster)
	switch {
	case !found && !cluster.Get("spec", "controlPlaneRef").Exists():
		return notObserved(cluster)
	case !found:
		return unseen(cluster)
	case c.ObservedGeneration > 0 && c.ObservedGeneration < generation(cluster):
		return notObserved(cluster)
	case c.ObservedGeneration == 0 && unseen(cluster).Stage == Unseen:
		return notObserved(cluster)
	case conditions.ClassifyTopology(c) == conditions.TopologyAwaitsClass:
		return delay(Unseen, cluster, c.Reason, "%s", c.Summary())
	case conditions.ClassifyTopology(c) == conditions.TopologyFails:
		return delay(Failed, cluster, c.Reason, "%s", conditions.Quote(c))
	}
	return Delay{}
}

// removed is the delay of a pool that its topology no longer lists.
func (m member) removed() Delay {
	entry, _ := EntryOf(m.Object)
	for _, l := range workerLists {
		if l.kind == m.GroupKind() && !slices.Contains(l.entries(m.cluster), entry) {
			return delay(Underway, m.cluster, "NotDeleted", "pool %s was removed from the topology, and is not deleted yet", entry)
		}
	}
	return Delay{}
}

// pendingVersion is the delay of a pool that has yet to get the version of its topology.
func (m member) pendingVersion() Delay {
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
	return delay(Underway, m.cluster, "UpgradePending", "version %s has not reached the pool yet", want)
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

// newPools finds the Clusters that may still get a pool.
func (t *trace) newPools(ctx context.Context) error {
	if err := t.fetchMissing(ctx, lists.Map(t.Whole, planeOf)); err != nil {
		return err
	}
	exists := map[entryKey]bool{}
	for _, l := range workerLists {
		for _, o := range t.Snapshot.List(l.kind, "") {
			entry, _ := o.Label(l.label)
			exists[entryKey{o.Kind, o.Namespace, o.Get("spec", "clusterName").Text(), entry}] = true
		}
	}
	for _, cluster := range t.Partly {
		if d := topologyDelay(cluster); hasTopology(cluster) && d.Stage == Unseen {
			t.Clusters[cluster.Reference()] = d
		}
	}
	for _, cluster := range t.Whole {
		d := t.lacking(cluster, exists)
		if d.Stage == Arrived {
			continue
		}
		if hasTopology(cluster) {
			d = first(topologyDelay(cluster), d)
		}
		t.Clusters[cluster.Reference()] = d
	}
	return nil
}

func planeOf(cluster *model.Object) model.Reference {
	return referenceIn(cluster.Namespace, cluster.Get("spec", "controlPlaneRef"))
}

// lacking names the first pool that a Cluster asks for and does not have.
func (t *trace) lacking(cluster *model.Object, exists map[entryKey]bool) Delay {
	empty := t.NeedsPool && !t.populated[cluster.Reference()]
	plane := planeOf(cluster)
	absent := plane.Name != "" && t.find(plane) == nil
	switch {
	case deleting(cluster) && empty:
		return delay(Underway, cluster, "NotDeleted", "it has no pools, and is being deleted")
	case deleting(cluster):
		return Delay{}
	case absent && !t.Snapshot.Complete(plane.GroupKind, plane.Namespace):
		return delay(Underway, cluster, "NotServed", "its control plane is a %s, a kind that is not served or cannot be read", plane.Kind)
	case absent, plane.Name == "" && hasTopology(cluster):
		return delay(Underway, cluster, "NotCreated", "its control plane is not created yet")
	}
	for _, l := range workerLists {
		for _, entry := range l.entries(cluster) {
			if !exists[entryKey{l.kind.Kind, cluster.Namespace, cluster.Name, entry}] {
				return delay(Underway, cluster, "NotCreated", "pool %s is not created yet", entry)
			}
		}
	}
	if empty {
		return delay(Underway, cluster, "NotCreated", "it has no pool yet")
	}
	return Delay{}
}
