package propagation

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// traceClusterPools records why the latest edit has not reached each pool of Cluster API. In a topology, an
// edit takes these steps, and the first unfinished one is the pool's Delay:
//
//  1. The controllers reconcile the ClusterClass and the Cluster.
//  2. The topology controller writes the pool and its templates.
//  3. The pool's own controller reconciles the new spec.
//
// Any other pool has only the last step. The zero Delay, whose stage is Arrived, means that a step is done.
func (t *poll) traceClusterPools(ctx context.Context, list []Pool) error {
	if err := t.fetchMissing(ctx, lists.Map(list, InstanceGroupOf)); err != nil {
		return err
	}
	var topologyPools []topologyPool
	for _, p := range list {
		t.tracer.hadPools[clusterOf(p)] = true // remembered for later polls
		if conditions.IsDeleting(p.Object) {
			continue
		}
		if cluster := t.find(clusterOf(p)); isManagedByTopology(p, cluster) {
			topologyPools = append(topologyPools, topologyPool{p, cluster})
		} else {
			t.record(p, t.poolSpecDelay(p))
		}
	}
	return t.traceTopologyPools(ctx, topologyPools)
}

func (t *poll) traceTopologyPools(ctx context.Context, topologyPools []topologyPool) error {
	classes, err := t.readClasses(ctx, topologyPools)
	if err != nil {
		return err
	}
	var pastFirstStep []topologyPool
	for _, pool := range topologyPools {
		if d := pool.classAndClusterDelay(classes[model.ClassOf(pool.cluster)]); d.Stage != Arrived {
			t.record(pool.Pool, d)
		} else {
			pastFirstStep = append(pastFirstStep, pool)
		}
	}

	notWritten, err := t.compareWithClasses(ctx, pastFirstStep, classes)
	for _, pool := range pastFirstStep {
		t.record(pool.Pool, firstDelay(notWritten[pool.Reference()], t.poolSpecDelay(pool.Pool)))
	}
	return err
}

// topologyPool is a pool that the topology of its Cluster manages.
type topologyPool struct {
	Pool
	cluster *model.Object
}

func (pool topologyPool) classAndClusterDelay(c *class) Delay {
	if poolspec.TopologyPause(pool.cluster).Active() {
		// The pause is itself an edit that nobody reconciles, so observedGeneration lags even if nothing
		// else is pending. Compare the specs instead.
		return markPaused(firstDelay(pool.removalDelay(), pool.versionDelay()))
	}
	return firstDelay(observedGenerationDelay(c.object), topologyDelay(pool.cluster), pool.removalDelay())
}

func hasTopology(cluster *model.Object) bool {
	return cluster.Get("spec", "topology").Exists() && !conditions.IsDeleting(cluster)
}

func isManagedByTopology(p Pool, cluster *model.Object) bool {
	if cluster == nil || !hasTopology(cluster) {
		return false
	}
	nameInTopology, isWorker := EntryOf(p.Object)
	if !isWorker {
		return true // a topology always manages the control plane
	}
	return nameInTopology != ""
}

func clusterOf(p Pool) model.Reference {
	return model.Reference{GroupKind: model.ClusterKind, Namespace: p.Namespace, Name: p.Cluster}
}

// poolSpecDelay returns the delay of an edit of the pool itself, or of a MachinePool's instance group,
// such as its AWSMachinePool.
func (t *poll) poolSpecDelay(p Pool) Delay {
	// A controller has seen an edit once any condition has the new generation. It has finished only when
	// status.observedGeneration has it too.
	unseen := observedGenerationDelay(p.Object)
	var unfinished Delay
	if done, ok := p.Get("status", "observedGeneration").Int(); ok && done < generation(p.Object) {
		unfinished = newDelay(Underway, p.Object, "NotReconciled", "its controller has not finished reconciling generation %d", generation(p.Object))
	}
	d := firstDelay(unseen, unfinished, t.instanceGroupDelay(p), t.unreportedVersionDelay(p), t.managedControlPlaneDelay(p))
	if poolspec.PauseOf(p.Object, t.find(clusterOf(p)), t.input.Now).Active() {
		return markPaused(d)
	}
	return d
}

func topologyCondition(cluster *model.Object) (conditions.Condition, bool) {
	c := conditions.Of(cluster).Get(conditions.TopologyReconciled)
	return c, c.Type != ""
}

// topologyDelay says whether the topology controller has processed the Cluster's latest spec. Only the
// condition TopologyReconciled shows that, since another controller writes status.observedGeneration.
// The condition is also False during an upgrade. That is no delay here, because the pool's health shows it.
func topologyDelay(cluster *model.Object) Delay {
	c, found := topologyCondition(cluster)
	switch {
	case isTopologyControllerBehind(cluster):
		return newGenerationDelay(cluster)
	case !found:
		return Delay{}
	case conditions.ClassifyTopology(c) == conditions.TopologyAwaitsClass:
		return newDelay(Unseen, cluster, c.Reason, "%s", c.Summary())
	case conditions.ClassifyTopology(c) == conditions.TopologyFails:
		return newDelay(Failed, cluster, c.Reason, "%s", conditions.Quote(c))
	case conditions.ClassifyTopology(c) == conditions.TopologyUnrecognized: // It proves neither success nor failure.
		return newDelay(Underway, cluster, c.Reason, "%s", conditions.Quote(c))
	}
	return Delay{}
}

// removalDelay is the delay of a pool that its topology no longer lists.
func (pool topologyPool) removalDelay() Delay {
	entry, _ := EntryOf(pool.Object)
	for _, workers := range model.WorkerLists { // machineDeployments and machinePools
		if workers.Kind == pool.GroupKind() && !slices.Contains(entryNames(pool.cluster, workers), entry) {
			return newDelay(Underway, pool.cluster, "NotDeleted", "pool %s was removed from the topology, and is not deleted yet", entry)
		}
	}
	return Delay{}
}

// versionDelay is the delay of a pool that has yet to get the version of its topology.
func (pool topologyPool) versionDelay() Delay {
	topology := pool.cluster.Get("spec", "topology")
	want := topology.Get("version").Text()
	if entry, isWorker := EntryOf(pool.Object); isWorker {
		item := topology.Get("workers", model.WorkerListOf(pool.Kind).Field).ItemWith("name", entry)
		want = cmp.Or(item.Get("version").Text(), want) // a pool may pin its own version
	}
	if want == versionOf(pool.Object) {
		return Delay{}
	}
	return newDelay(Underway, pool.cluster, "UpgradePending", "version %s has not reached the pool yet", want)
}

// isTopologyControllerBehind reports whether the topology controller has yet to see the Cluster's latest spec.
func isTopologyControllerBehind(cluster *model.Object) bool {
	c, found := topologyCondition(cluster)
	switch {
	case !found && !cluster.Get("spec", "controlPlaneRef").Exists(): // its first reconcile sets this reference
		return true
	case !found, c.ObservedGeneration == 0: // before Cluster API 1.9, the condition names no generation
		return observedGenerationDelay(cluster).Stage != Arrived
	}
	return c.ObservedGeneration > 0 && c.ObservedGeneration < generation(cluster)
}
