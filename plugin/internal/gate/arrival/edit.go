package arrival

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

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

// edit is what a change does to one object, limited to the fields that can be compared with the cluster.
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

// newEdit returns the edit for what a sync does to one object, or nil if nothing of it can be compared.
func newEdit(o *apply.Outcome, schemas *crd.Catalog) *edit {
	if o == nil || !o.Changes() || len(o.Desired) == 0 {
		return nil
	}
	if !kinds.DescribesMachines(o.GroupKind) && o.GroupKind != manifest.ConfigMap {
		return nil // Secrets are never read
	}
	e := &edit{ref: o.Reference, version: o.Desired[0].Version(), created: len(o.Old) == 0}
	e.fields = comparableFields(o, schemas)
	if len(e.fields) == 0 && !e.created {
		return nil
	}
	return e
}

// comparableFields returns the changed fields whose new value is known, and stays once it is applied.
func comparableFields(o *apply.Outcome, schemas *crd.Catalog) []field {
	old := &model.Object{}
	if len(o.Old) > 0 {
		old = normalized(o.Old[0], schemas)
	}
	changed := normalized(o.Desired[0], schemas)
	if old == nil || changed == nil {
		return nil
	}

	var fields []field
	ignoresSize := o.IgnoresSize()
	for _, f := range changedFields(old, changed) {
		newIsHidden := isHiddenValue(o.RenderedInHead, o.Desired[0], f.new)
		if newIsHidden || isHiddenValue(o.RenderedInHead, o.Desired[0], f.old) && isUnset(f.new) {
			continue
		}
		if f.isReplicas() && (ignoresSize || f.isAutoscaledIn(changed)) {
			continue
		}
		f.oldHidden = f.old.Exists() && isHiddenValue(o.RenderedInBase, o.Old[0], f.old)
		fields = append(fields, f)
	}
	return fields
}

// isContainedIn reports whether a manifest gives every changed field its new value.
func (e *edit) isContainedIn(o *model.Object) bool {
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
	if o.Version() == "v1beta1" && engine.TypeOf(o.APIVersion, o.Kind) != nil && o.Group() != wellknown.HyperShiftGroup {
		if o = toV1Beta2(o); o == nil {
			return nil
		}
	}
	return schemas.For(o).Default(crd.WithCurrentReferences(o))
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
	var node yaml.Node
	if node.Encode(hub) != nil {
		return nil
	}
	return model.NewObject(&node, o.Origin)
}

// isHiddenValue reports whether v is, or contains, a placeholder for a value that cannot be read.
func isHiddenValue(members []target.DeliveredObject, o *model.Object, v model.Value) bool {
	if !v.Exists() {
		return false
	}
	keys := manifest.SplitPath(v.Path())
	for _, m := range members {
		for _, opaque := range m.Opaque {
			other := manifest.SplitPath(opaque.Field)
			if n := min(len(keys), len(other)); !opaque.Guard && slices.Equal(keys[:n], other[:n]) {
				return true
			}
		}
	}
	return crd.HasUnknownValue(o, v.Path()) || poolspec.IsUnknownText(v.Text())
}

func (f field) name() string { return f.path[len(f.path)-1].Name }

// splitAtTopologyEntry splits the field's path into that of its pool's entry in a topology, and the
// rest. Outside of such an entry, entryPath is nil, and rest is relative to spec.
func (f field) splitAtTopologyEntry() (entryPath diff.Path, rest string) {
	text := f.path.String()
	for _, prefix := range []struct {
		text  string
		steps int // up to the entry, as in spec.topology.workers.machineDeployments[0]
	}{{"spec.topology.workers.", 5}, {"spec.topology.controlPlane.", 3}} {
		if strings.HasPrefix(text, prefix.text) && len(f.path) > prefix.steps {
			return f.path[:prefix.steps], f.path[prefix.steps:].String()
		}
	}
	return nil, strings.TrimPrefix(text, "spec.")
}

func (f field) isReplicas() bool {
	_, rest := f.splitAtTopologyEntry()
	return rest == "replicas"
}

func (f field) isAutoscaledIn(o *model.Object) bool {
	entryPath, _ := f.splitAtTopologyEntry()
	return poolspec.SizeIn(entryPath.In(o.Value)).Autoscaled()
}

// scalesOrUpgrades reports whether the edit sets the size or the version of a pool. That is worth
// waiting for even if it is no rollout, as for a deferred or empty pool, or a hosted control plane.
func (e *edit) scalesOrUpgrades(p *Pool) bool {
	if e == nil {
		return false
	}
	for _, f := range e.fields {
		entryPath, rest := f.splitAtTopologyEntry()
		switch {
		case entryPath != nil && !p.hasEntryAt(entryPath): // a field of another pool
		case rest == "replicas", strings.HasPrefix(rest, "autoScaling."):
			return true
		case rest == "version", rest == "topology.version", rest == "template.spec.version":
			return true
		}
	}
	return false
}

func (p *Pool) hasEntryAt(entryPath diff.Path) bool {
	last := entryPath[len(entryPath)-1]
	if p.Entry == "" {
		return last.Name == "controlPlane"
	}
	list := entryPath[len(entryPath)-2].Name
	return strings.EqualFold(list, p.Kind+"s") && (last.Kind == diff.ByIndex || last.Value == p.Entry)
}
