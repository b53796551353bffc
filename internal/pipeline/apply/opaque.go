package apply

import (
	"cmp"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// compareOpaqueFields compares the fields whose real values cannot be read, because they are encrypted,
// missing, or come from Helm's `lookup`.
//
// Suppose that a chart takes spec.image from a value that SOPS encrypted. The rendered field has only a
// placeholder, and a Token that changes when the ciphertext does. If the tokens of base and head differ,
// the outcome says that spec.image may have changed. The desired manifest then gets the old value, so
// that the rules do not mistake the placeholder for a new image.
//
// againstCluster is true if the old manifest has real values, and no tokens to compare with.
func (o *Outcome) compareOpaqueFields(againstCluster bool) {
	desired, old := o.Desired[0], o.Old[0] // There are more only if the object is defined twice.

	var placeholderFields, lookupFields [][]string
	for _, field := range o.differingOpaqueFields() {
		keys := manifest.SplitPath(field.Field)
		holdsPlaceholder, holdsProbableValue := field.Masked, field.Assumed

		if againstCluster {
			if awaitsLookup(field, keys) {
				lookupFields = append(lookupFields, keys)
			} else if !holdsPlaceholder {
				continue // The rules themselves report a ${VARIABLE} without a value.
			}
		}
		if holdsProbableValue && visiblyChanged(desired.Value, old.Value, keys) {
			continue // The rules judge it like any edit.
		}

		if holdsPlaceholder && canTakeOldValue(desired, keys) {
			placeholderFields = append(placeholderFields, keys)
		}
		o.recordPossibleChange(field, keys, againstCluster)
	}

	desired = withOldValues(desired, old, placeholderFields)
	o.Desired[0] = withStoredFields(desired, old, lookupFields)
}

// recordPossibleChange notes a field that may replace machines or resize a pool. The first reason is kept.
func (o *Outcome) recordPossibleChange(field render.Opaque, keys []string, againstCluster bool) {
	// Against a cluster every unreadable value differs, edited or not.
	mayLowerMaximum := !againstCluster && o.hasMaximumAt(keys)
	if render.AffectsMachines(keys) || mayLowerMaximum {
		o.WhyMayChange = cmp.Or(o.WhyMayChange, opaqueFieldMayChange.With(field.Field, field.Reason))
		o.Remedy = cmp.Or(o.Remedy, field.Remedy)
		o.MayShrinkInvisibly = o.MayShrinkInvisibly || mayLowerMaximum || !againstCluster && mayHoldSize(keys)
	}
	if !againstCluster && render.IsReplicas(keys) {
		o.addHiddenReplicas(field)
	}
}

// sizeKey matches the fields in which HyperShift and the providers keep a pool's limits, such as spec.autoScaling.
var sizeKey = regexp.MustCompile(`(?i)scal(e|ing)|replicas|^max(Size|Count)$`)

// mayHoldSize is also true for a whole section, such as the spec that a chart takes from a hidden value.
func mayHoldSize(keys []string) bool {
	return len(keys) <= 1 || slices.ContainsFunc(keys, sizeKey.MatchString)
}

// hasMaximumAt reports whether the head has an autoscaler's maximum in a field. Removing one deletes no machine.
func (o *Outcome) hasMaximumAt(keys []string) bool {
	return render.IsAutoscalerMaximum(keys) && kinds.DescribesMachines(o.GroupKind) && manifest.ValueAt(o.Desired[0].Value, keys).Present()
}

// HiddenChangeAdvice says how to find out whether an object with a WhyMayChange does change.
func HiddenChangeAdvice(o *Outcome) string {
	if o.Remedy != "" {
		return o.Remedy
	}
	for _, field := range o.differingOpaqueFields() {
		switch {
		case o.WhyMayChange != opaqueFieldMayChange.With(field.Field, field.Reason): // This field is not the reason.
		case field.Unanswered:
			return "pass the objects that the chart looks up with --lookup"
		case field.Encrypted:
			return "render both revisions with the decrypted values, and " + model.CompareRenderedAdvice
		case field.Masked, field.Variable != "":
			return model.RealValuesAdvice
		}
	}
	return model.ReviewAdvice
}

// canTakeOldValue reports whether the manifest has the field. A null counts, except in replicas: the rules
// must see that this field is dropped.
func canTakeOldValue(o *model.Object, keys []string) bool {
	value := manifest.ValueAt(o.Value, keys)
	if render.IsReplicas(keys) {
		return value.Exists() // present and not null
	}
	return value.Present()
}

// addHiddenReplicas records an unreadable replicas field that may change. Another number only scales the
// pool, which the gate allows. But a field inside `if .Values.replicas` (Conditional) vanishes if the value
// becomes zero, and the gate does not allow that.
func (o *Outcome) addHiddenReplicas(field render.Opaque) {
	switch {
	case !kinds.OwnsMachines(o.GroupKind): // not a pool
	case field.Conditional:
		o.WhyMayChange = cmp.Or(o.WhyMayChange, opaqueReplicasMayBeDropped.With(field.Field, field.Reason))
		o.MayShrinkInvisibly = true
	case field.Masked, field.Encrypted:
		o.HiddenReplicaFields = append(o.HiddenReplicaFields, field.Field)
	}
}

// differingOpaqueFields lists the unreadable fields that are added, removed, or computed differently.
func (o *Outcome) differingOpaqueFields() []render.Opaque {
	inHead := o.RenderedInHead[0].Opaque
	var inBase []render.Opaque
	if len(o.RenderedInBase) > 0 {
		inBase = o.RenderedInBase[0].Opaque
	}

	// A guard is an `if` on an unreadable value around the whole manifest. If the change removes it, the
	// pool is either created or stays as it is, so no machine is replaced.
	if kinds.RoleOf(o.GroupKind) == kinds.Pool && !slices.ContainsFunc(inHead, isGuard) {
		inBase = slices.DeleteFunc(slices.Clone(inBase), isGuard)
	}
	return append(fieldsNotIn(inHead, inBase), fieldsNotIn(inBase, inHead)...)
}

func fieldsNotIn(fields, others []render.Opaque) []render.Opaque {
	var missing []render.Opaque
	for _, field := range fields {
		// Token covers the value, and Layout the template text around it.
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

// withStoredFields gives fields the value that they have in the cluster, or removes them. What a chart
// renders when `lookup` finds nothing does not show what it renders in the cluster.
func withStoredFields(o, stored *model.Object, fields [][]string) *model.Object {
	if len(fields) == 0 {
		return o
	}
	return model.EditedCopy(o, func(root *yaml.Node) {
		for _, field := range fields {
			field = comparablePrefix(o.Value, stored.Value, field)
			if old := manifest.ValueAt(stored.Value, field); old.Present() {
				manifest.SetAt(root, field, old.Node())
			} else if manifest.ValueAt(o.Value, field).Present() {
				manifest.SetAt(root, field, nil)
			}
		}
	})
}

// comparablePrefix returns the part of a path to copy as a whole. For spec.files[2].content, that is
// spec.files if one side lacks the list, or if the lists differ in length so that items cannot be paired.
func comparablePrefix(now, old model.Value, field []string) []string {
	for i, key := range field {
		if now.IsList() && len(now.Items()) != len(old.Items()) {
			return field[:i]
		}
		now = manifest.ValueAt(now, []string{key})
		old = manifest.ValueAt(old, []string{key})
		if !now.Present() || !old.Present() {
			return field[:i+1]
		}
	}
	return field
}

func isGuard(field render.Opaque) bool { return field.Guard }

// visiblyChanged reports whether a field differs in a way that the rules see and evaluate.
func visiblyChanged(now, old model.Value, keys []string) bool {
	for _, key := range keys {
		now = manifest.ValueAt(now, []string{key})
		old = manifest.ValueAt(old, []string{key})
		if now.Exists() != old.Exists() {
			return true
		}
	}
	return now.IsScalar() && manifest.Canonical(now) != manifest.Canonical(old)
}

// findUnstableField records a randomly generated field that replaces machines on every sync.
func (o *Outcome) findUnstableField() {
	if !kinds.OwnsMachines(o.GroupKind) && o.GroupKind != model.ClusterClassKind {
		return
	}
	for _, field := range o.RenderedInHead[0].Opaque {
		if field.Random && render.AffectsMachines(manifest.SplitPath(field.Field)) {
			o.UnstableField = &field
			return
		}
	}
}
