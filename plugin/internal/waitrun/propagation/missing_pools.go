package propagation

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// traceMissingPools records a delay for each Cluster that may still create a pool. Right after a worker is
// added to a topology, all existing pools are healthy, and wait would otherwise end before the new one exists.
func (t *poll) traceMissingPools(ctx context.Context) error {
	if err := t.fetchMissing(ctx, lists.Map(t.input.FullySelected, controlPlaneOf)); err != nil {
		return err
	}
	exists := map[entryKey]bool{}
	for _, workers := range model.WorkerLists {
		for _, o := range t.input.Snapshot.List(workers.Kind, "") {
			entry, _ := o.Label(workers.NameLabel)
			exists[entryKey{o.Kind, o.Namespace, o.Get("spec", "clusterName").Text(), entry}] = true
		}
	}

	// The user waits for only some pools of these Clusters. Whether a new pool is among them shows once it
	// exists, so wait just until the topology controller has seen the latest spec.
	for _, cluster := range t.input.PartlySelected {
		if d := topologyDelay(cluster); hasTopology(cluster) && d.Stage == Unseen {
			t.result.Clusters[cluster.Reference()] = d
		}
	}

	// The user waits for all pools of these Clusters, so each that the spec asks for must exist.
	for _, cluster := range t.input.FullySelected {
		d := t.missingPoolDelay(cluster, exists)
		if d.Stage == Arrived {
			continue
		}
		if hasTopology(cluster) {
			d = firstDelay(topologyDelay(cluster), d) // the controller's own reason says more
		}
		t.result.Clusters[cluster.Reference()] = d
	}
	return nil
}

// entryKey names a worker pool by its place in a topology.
type entryKey struct{ kind, namespace, cluster, entry string }

// missingPoolDelay names the first pool that a Cluster asks for and does not have.
func (t *poll) missingPoolDelay(cluster *model.Object, exists map[entryKey]bool) Delay {
	awaitsFirstPool := t.input.NeedsPool && !t.tracer.hadPools[cluster.Reference()]
	controlPlane := controlPlaneOf(cluster)
	controlPlaneAbsent := controlPlane.Name != "" && t.find(controlPlane) == nil
	switch {
	case conditions.IsDeleting(cluster) && awaitsFirstPool:
		return newDelay(Underway, cluster, "NotDeleted", "it has no pools, and is being deleted")
	case conditions.IsDeleting(cluster):
		return Delay{}
	case controlPlaneAbsent && !t.input.Snapshot.Complete(controlPlane.GroupKind, controlPlane.Namespace):
		return newDelay(Underway, cluster, "NotServed", "its control plane is a %s, a kind that is not served or cannot be read", controlPlane.Kind)
	case controlPlaneAbsent, controlPlane.Name == "" && hasTopology(cluster):
		return newDelay(Underway, cluster, "NotCreated", "its control plane is not created yet")
	}
	for _, workers := range model.WorkerLists {
		for _, entry := range entryNames(cluster, workers) {
			if !exists[entryKey{workers.Kind.Kind, cluster.Namespace, cluster.Name, entry}] {
				return newDelay(Underway, cluster, "NotCreated", "pool %s is not created yet", entry)
			}
		}
	}
	if awaitsFirstPool {
		return newDelay(Underway, cluster, "NotCreated", "it has no pool yet")
	}
	return Delay{}
}

func controlPlaneOf(cluster *model.Object) model.Reference {
	return referenceIn(cluster.Namespace, cluster.Get("spec", "controlPlaneRef"))
}
