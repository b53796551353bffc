package cluster

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/trim"
)

// newObject makes an object of a list item. It copies the item out of its page (Alone), trims unused
// fields, and sets apiVersion and kind. shapes lets objects of the same structure share memory.
func (c *Cluster) newObject(r Resource, v model.Value, shapes *tree.Shapes) *model.Object {
	v = v.Alone()
	if r.Metadata {
		v = metadataOnly(r.GroupKind(), v, shapes)
	} else if trim.KeepsManagedFields(r.Kind) {
		v = withoutFieldsTypes(v, shapes)
	}
	o := model.ObjectOf(v, model.Origin{Context: c.Context})
	o.APIVersion, o.Kind = path.Join(r.Group, r.Version), r.Kind
	trim.Object(o, shapes)
	return o
}

// withoutFieldsTypes drops fieldsType, which is always FieldsV1, from managedFields. The gain is indirect:
// Trim shares an object's structure through shapes only if there is something to drop.
func withoutFieldsTypes(v model.Value, shapes *tree.Shapes) model.Value {
	var drop []model.Value
	for _, entry := range v.Find("metadata", "managedFields").Items() {
		if constant := entry.Find("fieldsType"); constant.Present() {
			drop = append(drop, constant)
		}
	}
	return v.Trim(drop, nil, shapes)
}

// metadataFields are those of metadata that rules look at.
var metadataFields = []string{"name", "namespace", "resourceVersion", "creationTimestamp", "deletionTimestamp", "labels", "annotations"}

// metadataOnly keeps what rules look at: there can be very many such objects.
func metadataOnly(gk model.GroupKind, v model.Value, shapes *tree.Shapes) model.Value {
	var drop []model.Value
	for key, field := range v.Fields() {
		if key != "metadata" {
			drop = append(drop, field)
		}
	}
	for key, field := range v.Get("metadata").Fields() {
		decidesPruning := key == "ownerReferences" && kinds.OwnsMachines(gk) // Argo CD keeps a pool that has an owner.
		if !slices.Contains(metadataFields, key) && !decidesPruning {
			drop = append(drop, field)
		}
	}
	return v.Trim(drop, nil, shapes)
}
