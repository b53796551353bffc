package chart

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// maskStandIns replaces the made-up values at some paths of an object by notKnown.
func maskStandIns(o *render.Object, maskedPaths [][]string) {
	if len(maskedPaths) == 0 {
		return
	}
	o.Object = model.EditedCopy(o.Object, func(root *yaml.Node) {
		for _, keys := range maskedPaths {
			manifest.SetAt(root, keys, manifest.StringNode(notKnown))
		}
	})

	// The rules would parse the masked text as a version, unless it is marked as a variable.
	for _, keys := range maskedPaths {
		if v := manifest.ValueAt(o.Value, keys); keys[len(keys)-1] == "version" {
			o.Placeholders = append(slices.Clip(o.Placeholders), model.Placeholder{Use: model.Unsubstituted, Text: notKnown, Field: v.Path(), Position: o.At(v)})
		}
	}
}

// notKnown replaces a stand-in before the rules see it. It looks like ciphertext, which they do not
// validate.
const notKnown = "ENC[not known]"

func isIdentifyingField(field []string) bool {
	return len(field) > 0 && slices.Contains([]string{"apiVersion", "apiGroup", "kind", "name", "namespace", "clusterName"}, field[len(field)-1])
}
