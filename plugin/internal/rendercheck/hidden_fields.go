package rendercheck

import (
	"cmp"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	rendering "github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// findHiddenFields returns the fields whose real value is unknown before or after a change. A password that
// SOPS encrypted is hidden. It is also uncertain if its ciphertext differs, since it may then have changed.
func findHiddenFields(head, base *rendering.Object) (hidden, uncertain []string) {
	for _, field := range slices.Concat(head.Opaque, base.Opaque) {
		if field.Guard || field.Assumed {
			continue // it is a condition for the whole object, or its probable value is compared
		}
		if field.Field != "" {
			hidden = append(hidden, field.Field)
		}

		// Token and Layout are digests that stay the same if the real value does.
		sameHiddenValue := func(other rendering.Opaque) bool {
			return other.Field == field.Field && cmp.Or(other.Token, other.Layout) == cmp.Or(field.Token, field.Layout)
		}
		onBothSides := slices.ContainsFunc(head.Opaque, sameHiddenValue) && slices.ContainsFunc(base.Opaque, sameHiddenValue)
		if !onBothSides && !field.Random { // a random value differs in every render
			uncertain = append(uncertain, cmp.Or(field.Field, "the object"))
		}
	}
	return hidden, uncertain
}

func blankFields(o *model.Object, paths []string) *model.Object {
	return model.EditedCopy(o, func(root *yaml.Node) {
		for _, field := range paths {
			if o.Follow(field).Present() {
				manifest.SetAt(root, manifest.SplitPath(field), manifest.StringNode(""))
			}
		}
	})
}
