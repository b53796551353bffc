package apply

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// compareUnsetSizes compares the replicas fields that have a variable without a value. The rendered manifests lack
// such a field, so they can look equal:
//
//	Before            After
//	replicas: 6       replicas: ${N}   N may be zero
//	replicas: ${M}    replicas: ${N}   N may be zero
//	replicas: ${N}    replicas: ${N}   unchanged, unless Flux reads N from another source
//	replicas: ${N}    replicas: 1      N may be larger, as it may be than an autoscaler's new maximum
//	replicas: ${N}    no replicas      an update, which the rules judge
func (o *Outcome) compareUnsetSizes() {
	old, head := o.Old[0], o.RenderedInHead[0]
	// A cluster or a dump has a number in place of every variable, edited or not.
	if !kinds.OwnsMachines(o.GroupKind) || old.Provenance() != model.Manifest {
		return
	}

	var opaqueInBase []render.Opaque
	if len(o.RenderedInBase) > 0 {
		opaqueInBase = o.RenderedInBase[0].Opaque
	}
	before, after := unsetSizesOf(old, opaqueInBase), unsetSizesOf(head.Object.Object, head.Opaque)

	for _, size := range after {
		oldSize, _ := lists.Find(before, size.isOfSamePool)
		isEdited := oldSize.variable.Text != size.variable.Text && size.pool.existsIn(old)
		// One value for both revisions would hide an edit of the source, and cannot replace an encrypted one.
		if isEdited && !size.source.Encrypted {
			o.UnsetSizes = append(o.UnsetSizes, size.variable)
		}
		if isEdited || size.hasOtherSourceThan(oldSize) {
			o.HiddenReplicaFields = append(o.HiddenReplicaFields, size.variable.Field)
		}
	}
	for _, size := range before {
		if !slices.ContainsFunc(after, size.isOfSamePool) {
			o.escalate(effect{action: Update})
			o.recordReplacedVariable(size, head.Object.Object)
		}
	}
}

// recordReplacedVariable notes the size or the maximum that a pool gets in place of a variable. An encrypted source
// is left to compareOpaqueFields.
func (o *Outcome) recordReplacedVariable(old unsetSize, head *model.Object) {
	pool := old.pool.in(head)
	newSize := cmp.Or(
		pool.Find("replicas").Text(),
		pool.Find("autoScaling", "max").Text(),
		pool.Find("metadata", "annotations", wellknown.AutoscalerMaxSizeAnnotation).Text(),
	)
	if old.pool.path == "spec" {
		maximum, _ := head.Annotation(wellknown.AutoscalerMaxSizeAnnotation)
		newSize = cmp.Or(newSize, maximum)
	}
	field := pool.Path() + ".replicas"
	if newSize == "" || old.source.Encrypted || slices.Contains(o.HiddenReplicaFields, field) {
		return
	}

	old.variable.Field = field // The index of an entry may change.
	o.HiddenReplicaFields, o.UnsetSizes = append(o.HiddenReplicaFields, field), append(o.UnsetSizes, old.variable)
	if o.ReplacedVariables == nil {
		o.ReplacedVariables = map[string]string{}
	}
	o.ReplacedVariables[field] = newSize
}

// unsetSize is a variable without a value in the replicas of a pool.
type unsetSize struct {
	pool     poolID
	variable model.Placeholder
	// source is set if Flux reads the variable from an object that is missing or encrypted.
	source render.Opaque
}

func unsetSizesOf(o *model.Object, opaque []render.Opaque) []unsetSize {
	var sizes []unsetSize
	for _, p := range o.Placeholders {
		if p.Use == model.FieldDropped && render.IsReplicas(manifest.SplitPath(p.Field)) {
			source, _ := lists.Find(opaque, func(field render.Opaque) bool { return field.Field == p.Field })
			sizes = append(sizes, unsetSize{pool: poolWithSizeAt(o, p.Field), variable: p, source: source})
		}
	}
	return sizes
}

func (s unsetSize) isOfSamePool(other unsetSize) bool { return s.pool == other.pool }

func (s unsetSize) hasOtherSourceThan(old unsetSize) bool {
	return s.source.Token != "" && old.source.Token != "" && s.source.Token != old.source.Token
}

// poolID identifies a pool within its manifest. An entry of a topology has a name, because its index can change.
type poolID struct{ path, entry string }

func poolWithSizeAt(o *model.Object, field string) poolID {
	parent := strings.TrimSuffix(field, ".replicas")
	if list, _, isEntry := strings.Cut(parent, "["); isEntry {
		return poolID{path: list, entry: o.Follow(parent).Find("name").Text()}
	}
	return poolID{path: parent}
}

// in returns the mapping that has the pool's replicas.
func (id poolID) in(o *model.Object) model.Value {
	if id.entry == "" {
		return o.Follow(id.path)
	}
	return o.Follow(id.path).ItemWith("name", id.entry)
}

func (id poolID) existsIn(o *model.Object) bool { return id.entry == "" || id.in(o).Exists() }
