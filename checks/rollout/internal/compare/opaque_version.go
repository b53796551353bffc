package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// anyVersion is a version that Cluster API's code can parse. It never appears in output,
// because it is equal on both sides.
const anyVersion = "v1.33.0"

// withOpaqueVersions makes two sides comparable that have the same unresolved variable as
// a version, such as ${KUBERNETES_VERSION}: whatever its value, this change keeps it.
func withOpaqueVersions(old, changed *model.Object) (before, after *model.Object) {
	if old == nil || changed == nil {
		return old, changed
	}
	return fillSharedVersions(old, changed), fillSharedVersions(changed, old)
}

func fillSharedVersions(o, other *model.Object) *model.Object {
	var filled []model.Replacement
	var rest []model.Placeholder
	for _, p := range o.Placeholders {
		v := o.Follow(p.Field)
		// Another variable in the value may be resolved.
		sameValue := v.IsScalar() && v.Text() == other.Follow(p.Field).Text()
		switch {
		case !isSharedVersion(p, other), !sameValue:
			rest = append(rest, p)
		case !slices.ContainsFunc(filled, func(r model.Replacement) bool { return r.Value.Path() == v.Path() }):
			filled = append(filled, model.Replacement{Value: v, By: anyVersion})
		}
	}

	if len(filled) == 0 {
		return o
	}

	out := *o
	out.Value = o.Trim(nil, filled, nil)
	out.Placeholders = rest
	return &out
}

// isSharedVersion reports whether a variable without a value stands for a version, and does so
// in the same field of the other side.
func isSharedVersion(p model.Placeholder, other *model.Object) bool {
	if p.Use != model.Open || !strings.HasSuffix(p.Field, ".version") {
		return false
	}
	return slices.ContainsFunc(other.Placeholders, func(q model.Placeholder) bool {
		sameVariable := q.Use == p.Use && q.Text == p.Text
		return sameVariable && q.Field == p.Field
	})
}
