package compare

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// DroppedReplicas is a replicas field that the change removes from a manifest.
type DroppedReplicas struct {
	OldSize int
	// Parent is the YAML map that held the field. Findings point at it.
	Parent model.Value
}

// applyDroppedReplicas reports the removal of a replicas field as a deletion of machines.
//
// A user removes "replicas: 4" from a MachineDeployment, and expects the size to stay. Cluster API's
// webhook defaults it to 1, so three machines are deleted. If the old size is encrypted, the effect is unknown.
func (m *assessment) applyDroppedReplicas(p *pool) {
	if p.dropsHiddenSize() && !m.providerIgnoresReplicas(p) {
		p.Machines = nil
		p.setOutcome(p.currentOutcome().inDoubt(model.NotEvaluated{
			ID:      "opaque-value",
			Because: "spec.replicas of " + p.Kind + " " + p.Name + " is removed and its old value cannot be read, so falling back to the default size can delete machines",
			How:     "keep spec.replicas",
		}))
		return
	}

	if variables := m.droppedUnsetSize(p); len(variables) > 0 {
		p.applyDroppedUnsetSize(variables)
		return
	}

	dropped, found := p.droppedReplicas()
	if !found {
		m.noteUnprovenRemoval(p)
		return
	}

	oldSize := dropped.OldSize
	newSize, _ := m.defaultReplicas(p, oldSize)
	if newSize >= oldSize {
		return
	}

	deleted := oldSize - newSize
	if p.Rolls != No {
		deleted = oldSize // the remaining machines are replaced too
	}

	cause := Cause{Path: dropped.Parent.Path() + ".replicas", From: strconv.Itoa(oldSize), Position: p.new.At(dropped.Parent)}
	causes := append([]Cause{cause}, p.Because...)
	p.setOutcome(replaces(Deleted, causes).scheduled(p.Due, Deleted).affecting(deleted))
	p.UnderWay = false // this change causes the deletion, even if a rollout had already begun
}

// noteUnprovenRemoval says that a pool may shrink, if its manifest lacks replicas and the base cannot show whether the
// previous manifest had them. That is no verdict, because it would block every sync of a pool that is scaled by hand.
func (m *assessment) noteUnprovenRemoval(p *pool) {
	if p.topology != nil || !p.hasDefaultSize() || !ownership.IsFromCluster(p.old) || hasReplicas(p.new, p.new.Get("spec")) {
		return
	}
	oldSize, _ := p.old.Get("spec", "replicas").Int()
	if newSize, _ := m.defaultReplicas(p, oldSize); newSize < oldSize && ownership.HidesRemovals(p.old) {
		p.notes = append(p.notes, model.NotEvaluated{
			ID: "previous-manifest", Object: p.new.Ref(),
			Because: fmt.Sprintf("the base does not show whether the change removes spec.replicas of %s, which would shrink it from %d machines to %d", p.title(), oldSize, newSize),
			How:     "set spec.replicas, or check the change with --base-ref",
		})
	}
}

// hasDefaultSize reports whether Cluster API's webhook gives the updated pool a size if it has none.
func (p *pool) hasDefaultSize() bool {
	supportedKinds := []string{model.MachineDeploymentKind.Kind, model.MachinePoolKind.Kind, model.KubeadmControlPlaneKind.Kind}
	return p.old != nil && p.Rolls != Refused && slices.Contains(supportedKinds, p.Kind)
}

// droppedReplicas finds the replicas field that the change removes from an existing pool.
func (p *pool) droppedReplicas() (_ DroppedReplicas, found bool) {
	if !p.hasDefaultSize() {
		return DroppedReplicas{}, false
	}

	if p.topology != nil {
		return p.droppedEntryReplicas()
	}

	if !ownership.Removes(p.old, p.new, "spec", "replicas") {
		return DroppedReplicas{}, false // the live object's replicas may never have been in the manifest
	}
	oldSize, hadReplicas := p.old.Get("spec", "replicas").Int()
	if !hadReplicas || hasReplicas(p.new, p.new.Get("spec")) {
		return DroppedReplicas{}, false
	}
	spec := p.new.Get("spec")
	return DroppedReplicas{OldSize: oldSize, Parent: spec}, spec.Present()
}

// droppedEntryReplicas is droppedReplicas for an entry of spec.topology. p.old and p.new are Clusters.
func (p *pool) droppedEntryReplicas() (_ DroppedReplicas, found bool) {
	newEntry := p.newReplicasParent()
	if hasReplicas(p.new, newEntry) {
		return DroppedReplicas{}, false
	}

	oldSize, hadReplicas := p.oldReplicasParent().Get("replicas").Int()
	if !hadReplicas {
		return DroppedReplicas{}, false
	}
	if p.observed != nil {
		if observedSize, ok := poolspec.SizeOf(p.observed).Replicas.Int(); ok {
			oldSize = observedSize
		}
	}

	parent := newEntry
	if !parent.Present() { // the change removes all of spec.topology.controlPlane
		parent = p.new.Get("spec", "topology")
	}
	return DroppedReplicas{OldSize: oldSize, Parent: parent}, parent.Present()
}

// oldReplicasParent returns the map that holds the pool's replicas before the change.
func (p *pool) oldReplicasParent() model.Value {
	switch {
	case p.topology == nil:
		return p.old.Get("spec")
	case p.isWorkerEntry():
		return workerEntries(p.old)[p.key]
	}
	return controlPlaneEntry(p.old)
}

// newReplicasParent returns that map after the change.
func (p *pool) newReplicasParent() model.Value {
	switch {
	case p.topology == nil:
		return p.new.Get("spec")
	case p.isControlPlaneEntry():
		return controlPlaneEntry(p.new)
	}
	return p.entry
}

// defaultReplicas returns the size that a pool of oldSize gets without replicas: 1, or oldSize within
// the cluster autoscaler's limits. The description is for a message about a scale-down.
func (m *assessment) defaultReplicas(p *pool, oldSize int) (size int, description string) {
	if m.providerIgnoresReplicas(p) {
		return oldSize, "the size that the autoscaler has chosen"
	}

	declared := m.scalingAfter(p).Declared
	minSize, maxSize := poolspec.Number(declared.Min), poolspec.Number(declared.Max)
	if p.Kind == model.KubeadmControlPlaneKind.Kind || minSize == nil || maxSize == nil {
		return 1, "1"
	}
	return max(*minSize, min(oldSize, *maxSize)), "the autoscaler's maximum"
}

// providerIgnoresReplicas reports whether an existing pool keeps its size whatever replicas it gets.
func (m *assessment) providerIgnoresReplicas(p *pool) bool {
	before := p.scalingIn(m.oldStore, p.old, p.TopologyEntry(p.old))
	return poolspec.IgnoresEditOfReplicas(before, m.scalingAfter(p))
}

func (m *assessment) scalingAfter(p *pool) poolspec.Scaling {
	return p.scalingIn(m.newStore, p.new, p.entry)
}

// scalingIn reads the pool's size and autoscaling in the old or the new store. definition is the pool's
// own object, or else the Cluster that has its entry.
func (p *pool) scalingIn(store *objectStore, definition *model.Object, entry model.Value) poolspec.Scaling {
	find := func(ref model.Reference) *model.Object { return store.find(ref.GroupKind, ref.Namespace, ref.Name) }
	if p.topology == nil {
		return poolspec.ScalingOf(definition, find)
	}
	return poolspec.ScalingOfEntry(definition, p.Kind, entry, find)
}
