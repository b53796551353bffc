package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// The kinds of worker pools.
const (
	MachineDeployment = plan.MachineDeployment
	MachinePool       = plan.MachinePool
)

// workerKinds are the kinds of worker pools, in the order of findings.
var workerKinds = []struct {
	plan.Lane
	listField string // in spec.topology.workers, and in spec.workers of a class
}{
	{MachineDeployment, "machineDeployments"},
	{MachinePool, "machinePools"},
}

var workerGroupKinds = map[plan.Lane]model.GroupKind{
	MachineDeployment: {Group: wellknown.ClusterAPIGroup, Kind: "MachineDeployment"},
	MachinePool:       {Group: wellknown.ClusterAPIGroup, Kind: "MachinePool"},
}

// Entry is one item of spec.topology.workers.
type Entry struct {
	model.Value
	// kind is MachineDeployment or MachinePool.
	kind  plan.Lane
	index int
	name  string
	class string
	// pin is the entry's own version, if any.
	pin versionField
	// hasDefer and hasHold are the entry's own annotations defer-upgrade and hold-upgrade-sequence.
	hasDefer, hasHold bool
	// upgradeHeld is true if the entry's own annotation, or a hold on an earlier entry, keeps it at its
	// version. heldBy is that earlier entry, if any.
	upgradeHeld bool
	heldBy      *Entry
}

func newEntry(kind plan.Lane, index int, v model.Value) *Entry {
	e := &Entry{
		Value: v, kind: kind, index: index,
		name: v.Get("name").Text(), class: v.Get("class").Text(), pin: readPin(v.Get("version")),
	}
	e.hasDefer = e.annotation(wellknown.DeferUpgradeAnnotation).Present()
	e.hasHold = e.annotation(wellknown.HoldUpgradeSequenceAnnotation).Present()
	return e
}

// key identifies an entry. A MachineDeployment and a MachinePool may have the same name.
func (e *Entry) key() entryKey { return entryKey{e.kind, e.name} }

type entryKey struct {
	kind plan.Lane
	name string
}

// annotation reads the entry's own metadata. The controller ignores upgrade annotations elsewhere.
func (e *Entry) annotation(key string) model.Value { return e.Find("metadata", "annotations", key) }

// defersOrHolds reports whether the entry itself has one of the annotations.
func (e *Entry) defersOrHolds() bool { return e.hasDefer || e.hasHold }

// holdingAnnotation returns the annotation that keeps the entry at its version, and its key.
func (e *Entry) holdingAnnotation() (v model.Value, key string) {
	switch {
	case e.hasDefer:
		return e.annotation(wellknown.DeferUpgradeAnnotation), wellknown.DeferUpgradeAnnotation
	case e.hasHold:
		return e.annotation(wellknown.HoldUpgradeSequenceAnnotation), wellknown.HoldUpgradeSequenceAnnotation
	case e.heldBy != nil:
		return e.heldBy.annotation(wellknown.HoldUpgradeSequenceAnnotation), wellknown.HoldUpgradeSequenceAnnotation
	}
	return model.Value{}, ""
}

// markHeldEntries marks the entries that an annotation keeps at their version. A hold-upgrade-sequence
// also affects the later entries of its own kind.
func markHeldEntries(entries []*Entry) {
	for _, kind := range workerKinds {
		var list []*Entry
		var marks []plan.Mark
		for _, e := range entries {
			if e.kind == kind.Lane {
				list = append(list, e)
				marks = append(marks, plan.Mark{Defer: e.hasDefer, Hold: e.hasHold})
			}
		}
		var hold *Entry
		for i, held := range plan.KeepBack(marks) {
			list[i].upgradeHeld = held
			list[i].heldBy = hold
			if hold == nil && list[i].hasHold {
				hold = list[i]
			}
		}
	}
}
