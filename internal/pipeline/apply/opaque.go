package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// compareOpaque handles the fields whose real values are not known. Where they may have
// changed, the object is in doubt, and stand-ins do not count as a difference.
func (o *Outcome) compareOpaque(stored bool) {
	now, before := o.Head[0].Opaque, []render.Opaque(nil)
	if len(o.Base) > 0 {
		before = o.Base[0].Opaque
	}
	// A pool that now exists for certain is either new or the one that the fields describe.
	if kinds.RoleOf(o.GroupKind) == kinds.Pool && !slices.ContainsFunc(now, isGuard) {
		before = slices.DeleteFunc(slices.Clone(before), isGuard)
	}
	var masked [][]string
	for _, sides := range [][2][]render.Opaque{{now, before}, {before, now}} {
		for _, field := range sides[0] {
			// Against a cluster, the rules themselves report a variable without a value.
			if stored && !field.Masked || slices.ContainsFunc(sides[1], func(other render.Opaque) bool { return other.Token == field.Token }) {
				continue
			}
			keys := manifest.Keys(field.Field)
			if field.Assumed && visiblyChanged(o.Desired[0].Value, o.Old[0].Value, keys) {
				continue
			}
			if field.Masked && manifest.Get(o.Desired[0].Value, keys).Present() {
				masked = append(masked, keys)
			}
			if render.AffectsMachines(keys) {
				o.Doubt = cmp.Or(o.Doubt, field.Field+" "+field.Reason+", and may have changed")
			}
		}
	}
	o.Desired[0] = restore(o.Desired[0], o.Old[0], masked)
}

func isGuard(field render.Opaque) bool { return field.Guard }

// visiblyChanged reports whether the rules see a change of a field, and so judge it.
func visiblyChanged(now, old checks.Value, keys []string) bool {
	for _, key := range keys {
		now, old = manifest.Get(now, []string{key}), manifest.Get(old, []string{key})
		if now.Exists() != old.Exists() {
			return true
		}
	}
	return now.IsScalar() && manifest.Canonical(now) != manifest.Canonical(old)
}

func (o *Outcome) findUnstable() {
	if !kinds.OwnsMachines(o.GroupKind) && o.GroupKind != manifest.ClusterClass {
		return
	}
	for _, field := range o.Head[0].Opaque {
		if field.Random && render.AffectsMachines(manifest.Keys(field.Field)) {
			o.Unstable = &field
			return
		}
	}
}
