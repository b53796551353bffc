package compare

import (
	"bytes"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// readableData returns the objects as decoded JSON, and skips those that cannot be decoded.
func readableData(list []*model.Object) []engine.Object {
	return lists.FilterMap(list, func(o *model.Object) (engine.Object, bool) {
		d, err := objectData(o)
		return d, err == nil
	})
}

// objectData decodes an object for Cluster API's code.
func objectData(o *model.Object) (engine.Object, error) {
	data, err := poolspec.Decode(o.Value)
	if err != nil {
		return nil, err
	}
	out, ok := data.(engine.Object)
	if !ok {
		return nil, fmt.Errorf("%s %s is not a mapping", o.Kind, o.Name)
	}
	return out, fillHiddenSizes(o, out) // an encrypted size would fail to decode
}

// Same reports whether two objects have equal specs, labels and annotations.
func Same(old, changed *model.Object) bool {
	for _, path := range [][]string{{"spec"}, {"metadata", "labels"}, {"metadata", "annotations"}} {
		list, err := findEdits(old.Get(path...), changed.Get(path...))
		if err != nil || len(list) > 0 {
			return false
		}
	}
	return true
}

// isIdentical is a quick test for two copies of one manifest. It may return false for equal ones.
func isIdentical(a, b *model.Object) bool {
	if a.Reference() != b.Reference() {
		return false
	}
	if a.Value == b.Value { // both share one parsed document
		return true
	}
	fingerprintA, okA := a.Mark(nil) // Mark serializes a manifest without its name
	fingerprintB, okB := b.Mark(nil)
	return okA && okB && bytes.Equal(fingerprintA, fingerprintB)
}

// InVersionOf converts old to the API version of changed, so that moved fields do not look like edits.
// It returns old if conversion fails, so that every moved field counts as edited.
func InVersionOf(old, changed *model.Object) *model.Object {
	if old.Version() == changed.Version() {
		return old
	}

	data, err := objectData(old)
	if err != nil {
		return old
	}
	if data, err = engine.InVersion(data, changed.APIVersion); err != nil {
		return old
	}

	out, err := withContent(old, data)
	if err != nil {
		return old
	}
	return out
}

func withContent(o *model.Object, data engine.Object) (*model.Object, error) {
	node, err := model.NodeFromPlain(data)
	if err != nil {
		return nil, err
	}
	out := model.NewObject(node, o.Origin)
	out.Namespace = o.Namespace
	return out, nil
}

// unconvertedNote says that the bootstrap configuration which a ClusterClass generates could not be compared.
func unconvertedNote(p *pool, err error) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "provider", Because: "the generated bootstrap configuration of " + p.title() + " changes, and cannot be compared: " + err.Error(),
		How: "correct that value in the ClusterClass, its templates or the Cluster's variables",
	}
}

func specOf(o engine.Object) engine.Object {
	spec, _ := o["spec"].(engine.Object)
	return spec
}

// isEdited reports whether an object exists before and after with different content.
func isEdited(old, changed *model.Object) bool {
	bothExist := old != nil && changed != nil
	return bothExist && !Same(old, changed)
}
