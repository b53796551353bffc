package compare

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// applyDroppedReplicas changes the pool's verdict to "machines are deleted" if the change removes the
// replicas field and the default is lower. Unlike a lower number, that scale-down is probably
// unintended. If the old size is hidden, as in an encrypted manifest, the verdict becomes unknown.
func (m *assessment) applyDroppedReplicas(p *pool) {
	if p.dropsHiddenSize() && !m.providerIgnoresReplicas(p) {
		p.Machines = nil
		p.setOutcome(p.currentOutcome().inDoubt(model.NotEvaluated{
			ID:      "opaque-value",
			Because: "spec.replicas of " + p.Kind + " " + p.Name + " is removed and its old value cannot be read, so falling back to the default size can delete machines",
			How:     "keep spec.replicas, or review the change and approve it",
		}))
		return
	}

	oldSize, at := p.droppedReplicas()
	if !at.Present() || p.sizeIsPlaceholder() {
		return
	}

	newSize, _ := m.defaultReplicas(p, oldSize)
	if newSize >= oldSize {
		return
	}

	deleted := oldSize - newSize
	if p.Rolls != No {
		deleted = oldSize // the remaining machines are replaced too
	}

	cause := Cause{Path: at.Path() + ".replicas", From: strconv.Itoa(oldSize), Position: p.new.At(at)}
	causes := append([]Cause{cause}, p.Because...)
	p.setOutcome(replaces(Deleted, causes).scheduled(p.Due, Deleted).affecting(deleted))
	p.UnderWay = false
}

// sizeIsPlaceholder reports whether replicas may be missing only because a variable is unresolved.
func (p *pool) sizeIsPlaceholder() bool {
	return slices.ContainsFunc(p.new.Placeholders, func(v model.Placeholder) bool { return v.Use == model.FieldDropped })
}

// droppedReplicas returns the old size of a pool whose replicas field the change removes, and the YAML
// map that held the field, for a finding's position. The map is absent if nothing is removed.
func (p *pool) droppedReplicas() (int, model.Value) {
	supportedKinds := []string{MachineDeploymentKind.Kind, MachinePoolKind.Kind, KubeadmControlPlaneKind.Kind}
	updated := p.old != nil && p.Rolls != Refused
	if !updated || !slices.Contains(supportedKinds, p.Kind) {
		return 0, model.Value{}
	}

	if p.topology != nil {
		return p.droppedEntryReplicas()
	}

	if !ownership.Removes(p.old, p.new, "spec", "replicas") {
		return 0, model.Value{} // the live object's replicas may never have been in the manifest
	}
	oldSize, hadReplicas := p.old.Get("spec", "replicas").Int()
	if !hadReplicas || p.new.Get("spec", "replicas").Exists() {
		return 0, model.Value{}
	}
	return oldSize, p.new.Get("spec")
}

// droppedEntryReplicas is droppedReplicas for an entry of spec.topology. p.old and p.new are Clusters.
func (p *pool) droppedEntryReplicas() (int, model.Value) {
	newEntry := p.entry
	if p.isControlPlaneEntry() {
		newEntry = p.new.Get("spec", "topology", "controlPlane")
	}
	if newEntry.Find("replicas").Exists() {
		return 0, model.Value{}
	}

	oldEntry := p.old.Get("spec", "topology", "controlPlane")
	if p.isWorkerEntry() {
		oldEntry = workerEntries(p.old)[p.key]
	}
	oldSize, hadReplicas := oldEntry.Get("replicas").Int()
	if !hadReplicas {
		return 0, model.Value{}
	}
	if p.observed != nil {
		if observedSize, ok := poolspec.SizeOf(p.observed).Replicas.Int(); ok {
			oldSize = observedSize
		}
	}

	if !newEntry.Present() { // the change removes all of spec.topology.controlPlane
		return oldSize, p.new.Get("spec", "topology")
	}
	return oldSize, newEntry
}

// defaultReplicas returns the size that a pool of oldSize gets without replicas: 1, or oldSize within
// the cluster autoscaler's limits. The text names that default in a message about a scale-down.
func (m *assessment) defaultReplicas(p *pool, oldSize int) (int, string) {
	if m.providerIgnoresReplicas(p) {
		return oldSize, "the size that the autoscaler has chosen"
	}

	declared := m.scalingAfter(p).Declared
	minSize, maxSize := poolspec.Number(declared.Min), poolspec.Number(declared.Max)
	if p.Kind == KubeadmControlPlaneKind.Kind || minSize == nil || maxSize == nil {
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

// scalingIn reads one side of the pool: its own object, or else its Cluster and the entry in that.
func (p *pool) scalingIn(side *objectStore, definition *model.Object, entry model.Value) poolspec.Scaling {
	find := func(ref model.Reference) *model.Object { return side.find(ref.GroupKind, ref.Namespace, ref.Name) }
	if p.topology == nil {
		return poolspec.ScalingOf(definition, find)
	}
	return poolspec.ScalingOfEntry(definition, p.Kind, entry, find)
}
