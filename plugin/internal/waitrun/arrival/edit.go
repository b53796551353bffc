package arrival

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// edit is what a commit does to one object, such as giving a MachineDeployment another version. The wait
// command polls the live object until these fields have their new values.
type edit struct {
	ref model.Reference
	// version is the API version in which the object is best read.
	version string
	// created is true if the base lacks the object. All of its fields then count as changed.
	created bool
	fields  []field
	// refused is true if `check` expects the cluster to refuse the edit.
	refused bool
}

// newEdit compares an object's manifest before the commit (Old) with that after it (Desired). It returns nil
// if the cluster could show none of the differences. isKnown is false if a manifest cannot be converted.
func newEdit(o *apply.Outcome, schemas *crd.Catalog) (e *edit, isKnown bool) {
	if o == nil || !o.Changes() || len(o.Desired) == 0 {
		return nil, true
	}
	if !kinds.DescribesMachines(o.GroupKind) && o.GroupKind != manifest.ConfigMap {
		return nil, true // Secrets are never read
	}
	e = &edit{ref: o.Reference, version: o.Desired[0].Version(), created: len(o.Old) == 0}
	e.fields, isKnown = comparableFields(o, schemas)
	if len(e.fields) == 0 && !e.created {
		return nil, isKnown
	}
	return e, isKnown
}

// comparableFields returns the changed fields whose new value is known, and stays once it is applied.
func comparableFields(o *apply.Outcome, schemas *crd.Catalog) (fields []field, converted bool) {
	old := &model.Object{}
	if len(o.Old) > 0 {
		old = normalized(o.Old[0], schemas)
	}
	changed := normalized(o.Desired[0], schemas)
	if old == nil || changed == nil {
		return nil, false
	}

	toolIgnoresReplicas := o.IgnoresSize() // as with Argo CD's ignoreDifferences
	for _, f := range changedFields(old, changed) {
		newUnreadable := isUnreadableValue(o.RenderedInHead, o.Desired[0], f.new)
		// In the new manifest, an unreadable value may supply the field that seems to be removed.
		mayNotBeRemoved := isUnset(f.new) && isUnreadableValue(o.RenderedInHead, o.Desired[0], f.old)
		replicasMayDrift := f.isReplicas() && (toolIgnoresReplicas || f.isAutoscaledIn(changed))
		if newUnreadable || mayNotBeRemoved || replicasMayDrift {
			continue
		}
		f.oldUnreadable = f.old.Exists() && isUnreadableValue(o.RenderedInBase, o.Old[0], f.old)
		fields = append(fields, f)
	}
	return fields, true
}

// hasNewValuesIn reports whether a manifest gives every changed field its new value.
func (e *edit) hasNewValuesIn(o *model.Object) bool {
	for _, f := range e.fields {
		if !diff.Equal(f.new, f.path.In(o.Value), manifestDiffRules{}) {
			return false
		}
	}
	return true
}

// changedFields lists the fields that differ. It omits the labels and annotations that Cluster API and
// HyperShift do not act on, since delivery tools rewrite those.
func changedFields(old, changed *model.Object) []field {
	var out []field
	for _, name := range []string{"spec", "data", "binaryData"} {
		out = append(out, fieldsBelow(diff.PathOf(name), old, changed)...)
	}
	for _, name := range []string{"labels", "annotations"} {
		for _, f := range fieldsBelow(diff.PathOf("metadata", name), old, changed) {
			if domain, _, _ := strings.Cut(f.name(), "/"); kinds.IsMachineAPIGroup(domain) {
				out = append(out, f)
			}
		}
	}
	return out
}

// normalized returns an object in one form, whichever API version it was written or read in: Cluster
// API's own kinds in v1beta2, and with the defaults of the CRD. It is nil if the conversion fails.
func normalized(o *model.Object, schemas *crd.Catalog) *model.Object {
	if !crd.AffectsMachines(o.GroupKind()) {
		return o
	}
	if o.Version() == "v1beta1" && hasClusterAPIGoType(o) {
		if o = toV1Beta2(o); o == nil {
			return nil
		}
	}
	return schemas.For(o).Default(crd.WithCurrentReferences(o))
}

func hasClusterAPIGoType(o *model.Object) bool {
	return engine.TypeOf(o.APIVersion, o.Kind) != nil && o.Group() != wellknown.HyperShiftGroup
}

func toV1Beta2(o *model.Object) *model.Object {
	data, ok := crd.Unstructured(o)
	if !ok {
		return nil
	}
	hub, err := engine.ToHub(data)
	if err != nil {
		return nil
	}
	hub["apiVersion"], hub["kind"] = o.Group()+"/v1beta2", o.Kind
	node, err := model.NodeFromPlain(hub)
	if err != nil {
		return nil
	}
	return model.NewObject(node, o.Origin)
}

// isUnreadableValue reports whether git does not show all of the value at v's path, as when a chart computes
// it from encrypted values. rendered has the object as each chart or Kustomization produced it.
func isUnreadableValue(rendered []target.DeliveredObject, o *model.Object, v model.Value) bool {
	if !v.Exists() {
		return false
	}
	path := manifest.SplitPath(v.Path())
	for _, object := range rendered {
		for _, unreadable := range object.Opaque {
			isFieldValue := !unreadable.Guard // a Guard is an unknown condition that only decides whether the object exists
			if isFieldValue && pathsOverlap(path, manifest.SplitPath(unreadable.Field)) {
				return true
			}
		}
	}
	return crd.HasUnknownValue(o, v.Path()) || poolspec.IsUnknownText(v.Text())
}

// pathsOverlap reports whether one path begins with the other.
func pathsOverlap(a, b []string) bool {
	n := min(len(a), len(b))
	return slices.Equal(a[:n], b[:n])
}
