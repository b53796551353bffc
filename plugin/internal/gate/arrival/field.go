package arrival

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// field is a scalar that a change sets, edits or removes, or a changed list whose entries cannot be
// paired. Its methods use the managedFields of the live object to tell who wrote it. A field manager
// has the role Applier (the delivery tool, such as Flux), Manual (a person) or Other.
type field struct {
	path     diff.Path
	old, new model.Value
	// oldHidden is true if the old value is a placeholder for one that cannot be read.
	oldHidden bool
}

// fieldsBelow lists the fields below a path that differ between two manifests.
func fieldsBelow(at diff.Path, old, changed *model.Object) []field {
	var out []field
	root := diff.Pair{Path: at, Old: at.In(old.Value), New: at.In(changed.Value)}
	for p := range diff.Differences(root, manifestDiffRules{}) {
		out = append(out, field{path: p.Path, old: p.Old, new: p.New})
	}
	return out
}

// manifestDiffRules compare two manifests. They split values only into parts whose path also works in the
// live object.
type manifestDiffRules struct{}

// listKeys are the fields that name the entries of lists in Cluster API, its providers and HyperShift.
var listKeys = []string{"name", "class", "key", "path"}

func (manifestDiffRules) Split(p diff.Pair) ([]diff.Part, bool) {
	if bothAre(model.Value.IsMap, p) {
		return p.AllFields(), true
	}
	if !bothAre(model.Value.IsList, p) {
		return nil, false
	}

	for _, key := range listKeys {
		if parts, ok := p.ItemsByKey(key); ok {
			return parts, true
		}
	}
	if slices.ContainsFunc(p.New.Items(), model.Value.IsScalar) {
		return nil, false
	}
	return p.ItemsByIndex()
}

func (manifestDiffRules) Same(p diff.Pair) bool {
	return satisfies(p.Old, p.New) && satisfies(p.New, p.Old)
}

// bothAre reports whether both values pass a test. One of them may be absent.
func bothAre(is func(model.Value) bool, p diff.Pair) bool {
	if !p.Old.Exists() {
		return is(p.New)
	}
	if !p.New.Exists() {
		return is(p.Old)
	}
	return is(p.Old) && is(p.New)
}

// appliedOwnership returns what a live object records about whether an apply set the field.
func (f field) appliedOwnership(live *model.Object) ownership.Fields {
	owned, reached := f.ownershipIn(ownership.Of(live, nil), live)
	if !reached {
		return ownership.Fields{}
	}
	return owned
}

// writtenBy finds a field manager with the given role that owns the field, and returns the time of its
// last write.
func (f field) writtenBy(role ownership.Role, live *model.Object) (at time.Time, found bool) {
	for _, manager := range ownership.Managers(live) {
		if manager.Role != role {
			continue
		}
		if owned, _ := f.ownershipIn(manager.Fields, live); owned.Owned() {
			return manager.Time, true
		}
	}
	return time.Time{}, false
}

// lastWritten returns the time of the latest write by any manager of the field, or zero.
func (f field) lastWritten(live *model.Object) time.Time {
	var last time.Time
	for _, manager := range ownership.Managers(live) {
		if owned, _ := f.ownershipIn(manager.Fields, live); owned.Owned() && manager.Time.After(last) {
			last = manager.Time
		}
	}
	return last
}

// setByHand reports whether a person wrote the field, and the delivery tool has not since.
func (f field) setByHand(live *model.Object) bool {
	_, manual := f.writtenBy(ownership.Manual, live)
	_, applied := f.writtenBy(ownership.Applier, live)
	return manual && !applied
}

// writtenByDelivery reports whether the delivery tool (Flux, Argo CD or a script) wrote the field since
// an earlier read of the object.
func (f field) writtenByDelivery(live, earlier *model.Object) bool {
	if _, applied := f.writtenBy(ownership.Applier, live); applied {
		return true
	}
	if f.setByHand(live) {
		return false
	}

	// A script that delivers with kubectl apply may also use kubectl patch.
	if _, patched := f.writtenBy(ownership.Other, live); patched {
		return !hasOwnDeliveryTool(live)
	}

	// Nobody owns a removed field, so the tool must at least have written the object.
	written := lastDelivery(live)
	return written.IsZero() || written.After(lastDelivery(earlier))
}

// lastDelivery is when the delivery tool last changed an object, zero if that is not recorded.
func lastDelivery(live *model.Object) time.Time {
	var last time.Time
	for _, manager := range ownership.Managers(live) {
		if manager.Role == ownership.Applier && manager.Time.After(last) {
			last = manager.Time
		}
	}
	return last
}

// hasOwnDeliveryTool reports whether a program other than kubectl applies an object.
func hasOwnDeliveryTool(live *model.Object) bool {
	for _, manager := range ownership.Managers(live) {
		if manager.Role != ownership.Applier || strings.HasPrefix(manager.Name, "kubectl") {
			continue
		}
		if manager.Get("spec").Owned() || manager.Get("data").Owned() {
			return true
		}
	}
	return false
}

// ownershipIn follows the field's path through managed fields. It stops at a list without keys.
func (f field) ownershipIn(owned ownership.Fields, live *model.Object) (_ ownership.Fields, reached bool) {
	v := live.Value
	for _, s := range f.path {
		v = s.Into(v)
		switch s.Kind {
		case diff.ByField:
			owned = owned.Get(s.Name)
		case diff.ByKey:
			owned = owned.Entry(s.Name, v)
		case diff.ByIndex:
			return owned, false
		}
	}
	return owned, true
}
