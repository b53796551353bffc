// Package size says how many machines a pool has, and how many a lower size removes.
//
// Scaling down passes the gate, with these exceptions:
//
//   - Scaling to zero, shrinking a control plane, an autoscaling maximum below the size, or adding
//     replicas to an autoscaled pool: warns rollout/scale-down.
//   - Removing the size, so that its default (1; for a NodePool 0) shrinks the pool: fails as a
//     deletion.
//   - Deleting an infrastructure pool or cluster: fails as a deletion.
//
// New ciphertext in an encrypted replicas may be any number, so it warns rollout/scale-down, without a
// count. If the chart writes the field under an if on an encrypted value, the size may be removed, and
// the pool is unknown. Neither is reported against a cluster, or for an encrypted autoscaling maximum.
// Removing an encrypted size fails the gate, and so does a rollout of that pool under --max-machines.
package size

import (
	"cmp"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Reader reads the sizes of one management cluster's pools. It is not safe for concurrent use.
type Reader struct {
	sides   scope.Sides
	entries topologyEntries
	// baseWithRemovedPools is the base plus the pools that the change deletes. It is built when first needed.
	baseWithRemovedPools func() *model.Snapshot
}

// NewReader returns a Reader for the pools of one management cluster.
func NewReader(sides scope.Sides) *Reader {
	return &Reader{
		sides:                sides,
		baseWithRemovedPools: sync.OnceValue(func() *model.Snapshot { return sides.Base.With(sides.Delivery.RemovedPools...) }),
	}
}

// IsNew reports whether the base has neither the pool nor its entry in a topology.
func (s *Reader) IsNew(r *rollout.Rollout) bool {
	old := scope.Find(verdict.DefinitionOf(r), s.sides.Base)
	if old == nil {
		return true
	}
	isEntry := r.Group == "" && r.Pool != ""
	return isEntry && !s.entries.find(r, old).Present()
}

// size is what one version of a pool says about its number of machines.
type size struct {
	// replicas is the written number, and maximum that of an autoscaler.
	replicas, maximum model.Value
	// running is the number that a cluster shows.
	running *int
	object  *model.Object
	// pool is the object, or the pool's entry in its topology.
	pool model.Value
}

func writtenSize(object *model.Object, pool model.Value) size {
	written := poolspec.SizeIn(pool)
	return size{object: object, pool: pool, replicas: written.Replicas, maximum: written.Max}
}

func (s size) current() *int { return cmp.Or(s.replicas.Count(), s.running) }

// poolMaximums are where providers keep the autoscaling maximum of a MachinePool.
var poolMaximums = [][]string{{"maxSize"}, {"scaling", "maxSize"}, {"scaling", "maxCount"}, {"autoscaling", "maxReplicas"}}

// sizeIn reads the size of a pool, taking each object from the first of the snapshots that has it.
func (s *Reader) sizeIn(r *rollout.Rollout, sides ...*model.Snapshot) size {
	o := scope.Find(verdict.DefinitionOf(r), sides...)
	switch {
	case o == nil:
		return size{}
	case r.Kind == manifest.NodePool.Kind:
		out := writtenSize(o, o.Value)
		out.running = o.Find("status", "replicas").Count()
		return out
	case r.Group == "": // the pool is an entry of a Cluster's topology
		return writtenSize(o, s.entries.find(r, o))
	}
	out := writtenSize(o, o.Value)
	for _, input := range r.Inputs {
		infrastructure := scope.Find(input, sides...)
		if infrastructure == nil || kinds.RoleOf(input.GroupKind) != kinds.InfrastructurePool {
			continue
		}
		for _, path := range poolMaximums {
			if v := infrastructure.Get("spec").Get(path...); v.Exists() && !out.maximum.Exists() {
				out.maximum = v
			}
		}
	}
	return out
}

func isControlPlane(r *rollout.Rollout) bool {
	return r.Pool == "" && strings.HasSuffix(r.Kind, "ControlPlane")
}

// isHosted reports whether the replicas of a control plane are pods, and no machines.
func isHosted(r *rollout.Rollout) bool {
	hasNoMachines := r.Machines != nil && *r.Machines == 0
	return isControlPlane(r) && hasNoMachines
}
