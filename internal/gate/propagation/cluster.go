package propagation

import (
	"context"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// workerList is a list of pools in a topology, with the label that names a pool's entry.
type workerList struct {
	kind         checks.GroupKind
	field, label string
}

var workerLists = []workerList{
	{pools.MachineDeploymentKind, "machineDeployments", "topology.cluster.x-k8s.io/deployment-name"},
	{pools.MachinePoolKind, "machinePools", "topology.cluster.x-k8s.io/pool-name"},
}

// entryOf is the name of a worker pool in its topology. Control planes are no workers.
func entryOf(o *checks.Object) (entry string, worker bool) {
	for _, l := range workerLists {
		if o.GroupKind() == l.kind {
			entry, _ = o.Label(l.label)
			return entry, true
		}
	}
	return "", false
}

func hasTopology(cluster *checks.Object) bool {
	return cluster.Get("spec", "topology").Exists() && !deleting(cluster)
}

// member is a pool that the topology of its Cluster manages.
type member struct {
	Pool
	cluster *checks.Object
}

func (t *trace) clusterPools(ctx context.Context, list []Pool) error {
	var members []member
	for _, p := range list {
		if deleting(p.Object) {
			continue
		}
		cluster, found := t.Snapshot.Get(pools.ClusterKind, p.Namespace, p.Cluster)
		entry, worker := entryOf(p.Object)
		switch {
		case !found || !hasTopology(cluster):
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
		d := first(classes[checks.ClassOf(m.cluster)].unseen(), topologyDelay(m.cluster), m.removed())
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

// ownEdit follows an edit of the pool itself, or of the instance group of a MachinePool.
func (t *trace) ownEdit(p Pool) Delay {
	var group *checks.Object
	if p.GroupKind() == pools.MachinePoolKind {
		ref := referenceIn(p.Namespace, p.Get("spec", "template", "spec", "infrastructureRef"))
		group, _ = t.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name)
	}
	var unfinished Delay
	if done, ok := p.Get("status", "observedGeneration").Int(); ok && done < generation(p.Object) {
		unfinished = delay(Underway, p.Object, "NotReconciled", "its controller has not finished reconciling generation %d", generation(p.Object))
	}
	return first(unseen(p.Object), unseen(group), unfinished)
}

func topologyCondition(cluster *checks.Object) (health.Condition, bool) {
	conditions := health.Conditions(cluster)
	i := slices.IndexFunc(conditions, func(c health.Condition) bool { return c.Type == "TopologyReconciled" })
	if i < 0 {
		return health.Condition{}, false
	}
	return conditions[i], true
}

// topologyDelay reads TopologyReconciled, which the topology controller writes after the
// pools. The Cluster's status.observedGeneration is written by another controller. Other
// reasons for a false condition concern upgrades, which the health of a pool covers.
func topologyDelay(cluster *checks.Object) Delay {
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
	case c.False() && c.Reason == "ClusterClassNotReconciled":
		return delay(Unseen, cluster, c.Reason, "%s", c.Summary())
	case c.False() && strings.HasSuffix(c.Reason, "Failed"):
		return delay(Failed, cluster, c.Reason, "%s", health.Quote(c))
	}
	return Delay{}
}

// removed is the delay of a pool that its topology no longer lists.
func (m member) removed() Delay {
	entry, _ := entryOf(m.Object)
	for _, l := range workerLists {
		if l.kind == m.GroupKind() && !slices.Contains(l.entries(m.cluster), entry) {
			return delay(Underway, m.cluster, "NotDeleted", "pool %s was removed from the topology, and is not deleted yet", entry)
		}
	}
	return Delay{}
}

func (l workerList) entries(cluster *checks.Object) []string {
	var names []string
	for _, entry := range cluster.Get("spec", "topology", "workers", l.field).Items() {
		names = append(names, entry.Get("name").Text())
	}
	return names
}

// entryKey names a worker pool by its place in a topology.
type entryKey struct{ kind, namespace, cluster, entry string }

// newPools finds the Clusters that may still get a pool.
func (t *trace) newPools() {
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
}

// lacking names the first pool that a Cluster asks for and does not have.
func (t *trace) lacking(cluster *checks.Object, exists map[entryKey]bool) Delay {
	if deleting(cluster) {
		return Delay{}
	}
	plane := referenceIn(cluster.Namespace, cluster.Get("spec", "controlPlaneRef"))
	_, found := t.Snapshot.Get(plane.GroupKind, plane.Namespace, plane.Name)
	unnamed := plane.Name == "" && hasTopology(cluster)
	absent := plane.Name != "" && !found && t.Snapshot.Complete(plane.GroupKind, plane.Namespace)
	if unnamed || absent {
		return delay(Underway, cluster, "NotCreated", "its control plane is not created yet")
	}
	for _, l := range workerLists {
		for _, entry := range l.entries(cluster) {
			if !exists[entryKey{l.kind.Kind, cluster.Namespace, cluster.Name, entry}] {
				return delay(Underway, cluster, "NotCreated", "pool %s is not created yet", entry)
			}
		}
	}
	return Delay{}
}
