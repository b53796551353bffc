package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// anyVersion is a version that Cluster API's code can parse. It never appears in output,
// because it is equal before and after.
const anyVersion = "v1.33.0"

// withPlaceholderVersions makes two objects comparable whose version is the same unresolved variable,
// such as ${KUBERNETES_VERSION}. Whatever its value is, the change keeps it.
func withPlaceholderVersions(old, changed *model.Object) (before, after *model.Object) {
	if old == nil || changed == nil {
		return old, changed
	}
	return fillSharedVersions(old, changed), fillSharedVersions(changed, old)
}

// fillSharedVersions returns o with anyVersion in place of each unresolved version that other has too.
func fillSharedVersions(o, other *model.Object) *model.Object {
	var filled []model.Replacement
	var unresolved []model.Placeholder
	for _, p := range o.Placeholders {
		v := o.Follow(p.Field)
		// The value may also contain a resolved variable, which may differ.
		sameValue := v.IsScalar() && v.Text() == other.Follow(p.Field).Text()
		if !sameValue || !isSharedVersion(p, other) {
			unresolved = append(unresolved, p)
			continue
		}
		// One field may have several variables, as in v${MINOR}.${PATCH}.
		alreadyFilled := slices.ContainsFunc(filled, func(r model.Replacement) bool { return r.Value.Path() == v.Path() })
		if !alreadyFilled {
			filled = append(filled, model.Replacement{Value: v, By: anyVersion})
		}
	}

	if len(filled) == 0 {
		return o
	}

	out := *o
	out.Value = o.Trim(nil, filled, nil) // a copy with these replacements, and nothing removed
	out.Placeholders = unresolved
	return &out
}

// isSharedVersion reports whether an unresolved variable is a version, in the same field of other too.
func isSharedVersion(p model.Placeholder, other *model.Object) bool {
	if p.Use != model.Unsubstituted || !strings.HasSuffix(p.Field, ".version") {
		return false
	}
	return slices.ContainsFunc(other.Placeholders, func(q model.Placeholder) bool {
		sameVariable := q.Use == p.Use && q.Text == p.Text
		return sameVariable && q.Field == p.Field
	})
}
