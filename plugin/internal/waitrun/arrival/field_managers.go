package arrival

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// If a live field has an unexpected value, it matters who wrote it: a write by Flux suggests another commit,
// while one by a person does not. This file answers that from metadata.managedFields. Package ownership gives
// each field manager a role: Applier for what syncs the manifests (Flux, Argo CD, Helm or kubectl apply),
// Manual for a person, and Other for the rest.

// writtenByApplier reports whether the field's live value comes from a sync. earlier is the object as a
// previous poll saw it.
func (f field) writtenByApplier(live, earlier *model.Object) bool {
	if _, applied := f.writtenBy(ownership.Applier, live); applied {
		return true
	}
	if f.setByHand(live) {
		return false
	}

	// The owner may be kubectl patch. If only kubectl applies the object, a script delivers it, and the patch
	// counts as a part of that script. Beside Flux or Argo CD, it is somebody else's write.
	if _, patched := f.writtenBy(ownership.Other, live); patched {
		return !hasApplierBesidesKubectl(live)
	}

	// Nobody owns a removed field. The removal counts as a sync if an applier has written the object since
	// the previous poll, or if no time is recorded that could disprove it.
	appliedAt := lastApplyTime(live)
	return appliedAt.IsZero() || appliedAt.After(lastApplyTime(earlier))
}

// setByHand reports whether a person wrote the field, and no applier has since.
func (f field) setByHand(live *model.Object) bool {
	_, manual := f.writtenBy(ownership.Manual, live)
	_, applied := f.writtenBy(ownership.Applier, live)
	return manual && !applied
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

// appliedOwnership returns what the live object records about whether an apply has set the field. The zero
// value, which is not Certain, is returned for a field inside a list without keys.
func (f field) appliedOwnership(live *model.Object) ownership.Fields {
	owned, reached := f.ownershipIn(ownership.Of(live, nil), live)
	if !reached {
		return ownership.Fields{}
	}
	return owned
}

// lastApplyTime is when an applier last changed an object, zero if that is not recorded.
func lastApplyTime(live *model.Object) time.Time {
	var last time.Time
	for _, manager := range ownership.Managers(live) {
		if manager.Role == ownership.Applier && manager.Time.After(last) {
			last = manager.Time
		}
	}
	return last
}

// hasApplierBesidesKubectl reports whether a program other than kubectl applies an object. One that
// owns only metadata or status does not count.
func hasApplierBesidesKubectl(live *model.Object) bool {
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
