package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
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
//	replicas: ${N}    no replicas      an update, which the rules judge
//	replicas: ${N}    replicas: ${N}   taken to be unchanged
func (o *Outcome) compareUnsetSizes() {
	base, head := o.RenderedInBase[0], o.RenderedInHead[0]
	// A dump has a number in place of every variable, edited or not.
	if base.Unit.FromCluster || !kinds.OwnsMachines(o.GroupKind) {
		return
	}

	o.UnsetSizes = unsetSizesNotIn(head, base)
	for _, variable := range o.UnsetSizes {
		o.HiddenReplicaFields = append(o.HiddenReplicaFields, variable.Field)
	}
	if len(unsetSizesNotIn(base, head)) > 0 {
		o.escalate(effect{action: Update})
	}
}

// unsetSizesNotIn lists the unset sizes of those pools in o that have another size in the other manifest.
func unsetSizesNotIn(o, other target.DeliveredObject) []model.Placeholder {
	otherText := map[poolID]string{}
	for _, p := range lists.Filter(other.Placeholders, isUnsetSize) {
		otherText[poolWith(other, p)] = p.Text
	}
	return lists.Filter(lists.Filter(o.Placeholders, isUnsetSize), func(p model.Placeholder) bool {
		pool := poolWith(o, p)
		return otherText[pool] != p.Text && pool.existsIn(other)
	})
}

func isUnsetSize(p model.Placeholder) bool {
	return p.Use == model.FieldDropped && render.IsReplicas(manifest.SplitPath(p.Field))
}

// poolID identifies a pool within its manifest. An entry of a topology has a name, because its index can change.
type poolID struct{ path, entry string }

func poolWith(o target.DeliveredObject, size model.Placeholder) poolID {
	parent := strings.TrimSuffix(size.Field, ".replicas")
	if list, _, isEntry := strings.Cut(parent, "["); isEntry {
		return poolID{path: list, entry: o.Follow(parent).Find("name").Text()}
	}
	return poolID{path: parent}
}

func (id poolID) existsIn(o target.DeliveredObject) bool {
	return id.entry == "" || slices.ContainsFunc(o.Follow(id.path).Items(), func(entry model.Value) bool { return entry.Find("name").Text() == id.entry })
}
