package inventory

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// unitOf returns the unit that stands for the current state of a Flux or Argo CD object, to be compared with
// the user's input. The caller adds the objects that it has applied. There are three cases:
//
//   - The input has it too, so it is updated.
//   - The input has the parent that applied it, which no longer renders it. So it is removed.
//   - Otherwise the change does not concern it, and the result is nil.
//
// o.stored is that object as the cluster has it, or nil if it was not read. o.inputUnits are its namesakes in the input.
func (f *finder) unitOf(o *owner) *render.Unit {
	if u, known := f.units[o]; known {
		return u
	}
	f.units[o] = nil // ends the recursion if units apply each other

	var unit *render.Unit
	if len(o.inputUnits) > 0 {
		unit = f.updatedUnit(o)
	} else {
		unit = f.removedUnit(o)
	}
	if unit == nil {
		return nil
	}
	f.units[o] = unit
	f.result.observed[unit] = true
	f.result.Units = append(f.result.Units, unit)
	return unit
}

// updatedUnit takes from the input what the cluster does not show, so that the two units are paired.
func (f *finder) updatedUnit(o *owner) *render.Unit {
	inInput := f.matchingInputUnit(o)
	unit := newStoredUnit(o, cmp.Or(o.stored, inInput.Definition.Object))
	unit.ManagementClusterPath, unit.Destination = inInput.ManagementClusterPath, inInput.Destination
	if o.stored != nil {
		unit.Parent = f.addToOwners(o.stored) // the parent is the unit that has applied this object
	}
	return unit
}

// removedUnit returns nil unless a unit of the input has applied o, directly or not, and no longer does.
func (f *finder) removedUnit(o *owner) *render.Unit {
	if f.inputRenders(o.Reference) {
		return nil // the input defines it, but the user did not select it
	}
	definition := o.stored
	if definition == nil {
		definition = f.newNameOnlyObject(o.Reference)
	}
	unit := newStoredUnit(o, definition)
	unit.Parent = f.addToOwners(definition)
	if unit.Parent == nil { // Nothing in the input applied it.
		return nil
	}
	return unit
}

func newStoredUnit(o *owner, definition *model.Object) *render.Unit {
	unit := &render.Unit{
		ID:                    render.ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name},
		ManagementClusterPath: ".",
		Selected:              true,
	}
	unit.ChangeDigest = "stored " + unit.Key() // no rendered unit has this digest, so it counts as changed
	unit.Definition = &render.Object{Object: definition}
	if history := definition.Find("status", "history").Items(); len(history) > 0 { // a HelmRelease lists the latest first
		unit.Chart, unit.ChartVersion = history[0].Find("chartName").Text(), history[0].Find("chartVersion").Text()
	}
	return unit
}

// matchingInputUnit chooses among the input's units of one name, which are for different management
// clusters: the one with the stored path, or else the one with the most objects in the cluster.
func (f *finder) matchingInputUnit(o *owner) *render.Unit {
	if len(o.inputUnits) == 1 {
		return o.inputUnits[0]
	}
	for _, u := range o.inputUnits {
		if o.stored != nil && sourcePath(u.Definition.Object) != "" && sourcePath(u.Definition.Object) == sourcePath(o.stored) {
			return u
		}
	}
	return slices.MaxFunc(o.inputUnits, func(a, b *render.Unit) int { return f.countStoredObjects(a) - f.countStoredObjects(b) })
}

func sourcePath(definition *model.Object) string {
	spec := definition.Find("spec")
	return cmp.Or(spec.Find("path").Text(), spec.Find("source", "path").Text())
}

func (f *finder) countStoredObjects(u *render.Unit) int {
	n := 0
	for _, o := range u.Objects {
		if _, stored := f.cluster.Get(o.GroupKind(), o.Namespace, o.Name); stored {
			n++
		}
	}
	return n
}
