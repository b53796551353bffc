package size

import (
	"cmp"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// The replicas in a manifest are not the real size if an autoscaler owns them, or Flux or Argo CD ignores
// them. A verdict has an exact number (Machines), or else an upper bound (Most). For a manifest with
// replicas: 0 and an autoscaling maximum of 10:
//
//	The base is a cluster in which the pool has 4  Machines is 4.
//	The base is a manifest                         Machines is nil, and Most is 10.
//
// So such a pool never passes as empty on the word of its manifest.

// Resize corrects the number of machines in a verdict if the replicas in the manifest may not be the real size.
func (s *Reader) Resize(r *rollout.Rollout) {
	if s.mgmt.Base == nil || s.mgmt.IsUnaffected(verdict.DefinitionOf(r)) {
		return
	}

	before, after := s.sizeIn(r, s.objectBefore), s.sizeIn(r, s.objectAfter)
	if before.object == nil {
		return // The pool is new.
	}
	if !s.sizeMayDrift(r, before) && !after.scaling.Autoscaled() {
		return // The manifest has the real size.
	}

	highestMaximum := max(ptr.Deref(before.maximum(), 0), ptr.Deref(after.maximum(), 0))
	if r.Machines == nil {
		r.Most = max(r.Most, highestMaximum)
		return
	}
	if !countComesFromManifest(r, before, after) {
		return
	}

	if before.isFromCluster() {
		r.Machines = cmp.Or(before.running, before.replicas().Count(), r.Machines)
		return
	}

	// Only manifests are known, so the exact number becomes a bound. A Most of 0 means that there is none.
	r.Most = 0
	if before.maximum() != nil || after.maximum() != nil {
		r.Most = max(highestMaximum, *r.Machines)
	}
	r.Machines = nil
}

// OfMachineOrSet returns the size of a Machine or MachineSet, or else its autoscaling maximum.
func OfMachineOrSet(o *model.Object, outcome *apply.Outcome) (machines *int, maximum int) {
	if o.Kind == "Machine" {
		return new(1), 0
	}

	written := poolspec.SizeOf(o)
	drifts := outcome.IgnoresSize() || written.Autoscaled()
	if management.CameFromAPIServer(o) || !drifts {
		return written.Replicas.Count(), 0
	}
	return nil, written.AutoscalerMaximum()
}

// countComesFromManifest reports whether the verdict's number of machines comes from a manifest, and not
// from observed machines.
func countComesFromManifest(r *rollout.Rollout, before, after size) bool {
	if r.Kind == model.ClusterKind.Kind || isHosted(r) {
		return false // A whole Cluster has no replicas field, and that of a hosted control plane counts pods.
	}
	for _, written := range []*int{before.replicas().Count(), after.replicas().Count()} {
		if written != nil && *written == *r.Machines {
			return true
		}
	}
	// A pool outside a topology gets a default if it omits replicas.
	omitsReplicas := !before.isFromCluster() && !before.replicas().Exists()
	return hasOwnObject(r) && omitsReplicas
}

// sizeMayDrift reports whether something other than the manifest may set the pool's size.
func (s *Reader) sizeMayDrift(r *rollout.Rollout, state size) bool {
	if o := s.mgmt.OutcomeOfPool(r); o != nil && o.IgnoresSize() {
		// If Flux or Argo CD ignores replicas in a Cluster, they are taken to be those of its workers.
		isWorkerEntry := r.Pool != ""
		return !r.IsInTopology() || isWorkerEntry
	}
	return state.scaling.Autoscaled()
}

// MostInTopology returns how many machines the topology of a Cluster may have before the change. It is 0 if a
// worker pool has neither replicas nor a maximum.
func (s *Reader) MostInTopology(r *rollout.Rollout) int {
	cluster := s.objectBefore(verdict.DefinitionOf(r))
	topology := cluster.Find("spec", "topology")
	most := ptr.Deref(topology.Find("controlPlane", "replicas").Count(), 1)
	for _, list := range model.WorkerLists {
		for _, entry := range topology.Find("workers", list.Field).Items() {
			pool := size{object: cluster, scaling: poolspec.ScalingOfEntry(cluster, list.Kind.Kind, entry, s.objectBefore)}
			if pool.current() == nil && pool.maximum() == nil {
				return 0
			}
			most += max(ptr.Deref(pool.current(), 0), ptr.Deref(pool.maximum(), 0))
		}
	}
	return most
}
