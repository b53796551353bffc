package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// One target may define an object in several files, and the rules read only the first:
//
//	prod/tuning.yaml      ConfigMap tuning   unchanged, so no pool seems to roll
//	staging/tuning.yaml   ConfigMap tuning   the change edits its data, which needs an approval

// editedDefinitions leaves out the unchanged manifests of an object, since a run on one folder may not see them.
// It also leaves out an Application of the same name that an ApplicationSet generates.
func editedDefinitions(o *apply.Outcome) []target.DeliveredObject {
	return lists.Filter(o.RenderedInHead, func(head target.DeliveredObject) bool {
		return isWritten(head) && !manifest.Equal(definitionInBase(o, head), head.Object.Object)
	})
}

// definitionInBase pairs the manifests of a unit in their order. It returns nil for one that is new in its unit.
func definitionInBase(o *apply.Outcome, head target.DeliveredObject) *model.Object {
	after := lists.Filter(o.RenderedInHead, func(d target.DeliveredObject) bool { return d.Unit == head.Unit })
	before := lists.Filter(o.RenderedInBase, func(d target.DeliveredObject) bool { return d.Unit == head.Unit.OtherSide })
	if i := slices.Index(after, head); i < len(before) {
		return before[i].Object.Object
	}
	return nil
}

// unreadDefinition returns a further manifest of a ConfigMap or Secret whose new data the rules do not see, or nil.
func unreadDefinition(o *apply.Outcome) *model.Object {
	isData := o.GroupKind == manifest.ConfigMap || o.GroupKind == manifest.Secret
	if !isData || o.Action != apply.Update || len(o.RenderedInHead) < 2 || len(o.RenderedInBase) == 0 {
		return nil
	}
	first := o.RenderedInHead[0].Object.Object
	for _, head := range o.RenderedInHead[1:] {
		further := head.Object.Object
		old := []*model.Object{definitionInBase(o, head)}
		if old[0] == nil {
			old = o.Old
		}
		isEdited := !slices.ContainsFunc(old, func(before *model.Object) bool { return haveSameData(before, further) })
		repeatsEditOfFirst := haveSameData(first, further) && !haveSameData(o.Old[0], further)
		if isEdited && !repeatsEditOfFirst {
			return further
		}
	}
	return nil
}

func haveSameData(a, b *model.Object) bool {
	return !slices.ContainsFunc([]string{"data", "binaryData", "stringData"}, func(field string) bool {
		return manifest.Canonical(a.Find(field)) != manifest.Canonical(b.Find(field))
	})
}
