package apply

import (
	"cmp"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// compareOpaque handles the fields whose real values are not known. Where they may have
// changed, the object is in doubt, and stand-ins do not count as a difference.
func (o *Outcome) compareOpaque(againstCluster bool) {
	var masked, unanswered [][]string
	for _, field := range o.differingOpaqueFields() {
		keys := manifest.Keys(field.Field)
		switch {
		case againstCluster && awaitsLookup(field, keys):
			unanswered = append(unanswered, keys)
		case againstCluster && !field.Masked:
			continue // the rules themselves report a variable without a value
		}
		if field.Assumed && visiblyChanged(o.Desired[0].Value, o.Old[0].Value, keys) {
			continue
		}

		if field.Masked && mayHoldStandIn(o.Desired[0], keys) {
			masked = append(masked, keys)
		}
		if render.AffectsMachines(keys) {
			o.Doubt = cmp.Or(o.Doubt, field.Field+" "+field.Reason+", and may have changed")
			o.Remedy = cmp.Or(o.Remedy, field.Remedy)
		}
		// Against a cluster every hidden value differs, edited or not.
		if !againstCluster && render.IsReplicas(keys) {
			o.addHiddenSize(field)
		}
	}

	o.Desired[0] = restore(o.Desired[0], o.Old[0], masked)
	o.Desired[0] = withStoredFields(o.Desired[0], o.Old[0], unanswered)
}

// mayHoldStandIn is false for a size that is left empty: the rules must see that it is dropped.
func mayHoldStandIn(o *model.Object, keys []string) bool {
	value := manifest.Get(o.Value, keys)
	if render.IsReplicas(keys) {
		return value.Exists()
	}
	return value.Present()
}

// addHiddenSize records a size that may change. Any number passes the gate, but a size that is
// dropped does not, and `if .Values.replicas` drops a zero.
func (o *Outcome) addHiddenSize(field render.Opaque) {
	switch {
	case !kinds.OwnsMachines(o.GroupKind):
	case render.IsConditional(field):
		o.Doubt = cmp.Or(o.Doubt, field.Field+" "+field.Reason+", and may be dropped, which can delete machines")
	case field.Masked, field.Encrypted:
		o.HiddenSizes = append(o.HiddenSizes, field.Field)
	}
}

// differingOpaqueFields lists the unknown values that only one side has.
func (o *Outcome) differingOpaqueFields() []render.Opaque {
	now := o.Head[0].Opaque
	var before []render.Opaque
	if len(o.Base) > 0 {
		before = o.Base[0].Opaque
	}

	// A pool that now exists for certain is either new or the one that the fields describe.
	if kinds.RoleOf(o.GroupKind) == kinds.Pool && !slices.ContainsFunc(now, isGuard) {
		before = slices.DeleteFunc(slices.Clone(before), isGuard)
	}
	return append(fieldsNotIn(now, before), fieldsNotIn(before, now)...)
}

func fieldsNotIn(fields, others []render.Opaque) []render.Opaque {
	var missing []render.Opaque
	for _, field := range fields {
		same := func(other render.Opaque) bool { return other.Token == field.Token && other.Layout == field.Layout }
		if !slices.ContainsFunc(others, same) {
			missing = append(missing, field)
		}
	}
	return missing
}

// awaitsLookup reports whether a value that affects machines comes from an unanswered `lookup`.
func awaitsLookup(field render.Opaque, keys []string) bool {
	if !field.Unanswered || field.Guard {
		return false
	}
	return render.AffectsMachines(keys)
}

// withStoredFields gives fields the value that they have in the cluster, or none. What a chart
// writes when `lookup` finds nothing says nothing about what it will write.
func withStoredFields(o, stored *model.Object, fields [][]string) *model.Object {
	if len(fields) == 0 {
		return o
	}
	return manifest.Edited(o, func(root *yaml.Node) {
		for _, field := range fields {
			field = comparablePart(o.Value, stored.Value, field)
			if old := manifest.Get(stored.Value, field); old.Present() {
				manifest.Set(root, field, old.Node())
			} else if manifest.Get(o.Value, field).Present() {
				manifest.Set(root, field, nil)
			}
		}
	})
}

// comparablePart cuts a path at the first field that one side lacks, or at a list whose items
// cannot be paired.
func comparablePart(now, old model.Value, field []string) []string {
	for i, key := range field {
		if now.IsList() && len(now.Items()) != len(old.Items()) {
			return field[:i]
		}
		now = manifest.Get(now, []string{key})
		old = manifest.Get(old, []string{key})
		if !now.Present() || !old.Present() {
			return field[:i+1]
		}
	}
	return field
}

func isGuard(field render.Opaque) bool { return field.Guard }

// visiblyChanged reports whether the rules see a change of a field, and so judge it.
func visiblyChanged(now, old model.Value, keys []string) bool {
	for _, key := range keys {
		now = manifest.Get(now, []string{key})
		old = manifest.Get(old, []string{key})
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
