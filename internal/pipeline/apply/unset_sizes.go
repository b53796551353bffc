package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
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
	if slices.ContainsFunc(before, func(size unsetSize) bool { return !slices.ContainsFunc(after, size.isOfSamePool) }) {
		o.escalate(effect{action: Update})
	}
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

func (id poolID) existsIn(o *model.Object) bool {
	return id.entry == "" || slices.ContainsFunc(o.Follow(id.path).Items(), func(entry model.Value) bool { return entry.Find("name").Text() == id.entry })
}
