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
		equal := func(q model.Placeholder) bool { return q.Use == p.Use && q.Field == p.Field && q.Text == p.Text }
		v := o.Follow(p.Field)
		switch {
		case p.Use != model.Open || !strings.HasSuffix(p.Field, ".version") || !slices.ContainsFunc(other.Placeholders, equal),
			!v.IsScalar() || v.Text() != other.Follow(p.Field).Text(): // another variable in the value may be resolved
			rest = append(rest, p)
		case !slices.ContainsFunc(filled, func(r model.Replacement) bool { return r.Value.Path() == v.Path() }):
			filled = append(filled, model.Replacement{Value: v, By: anyVersion})
		}
	}
	if len(filled) == 0 {
		return o
	}
	out := *o
	out.Value, out.Placeholders = o.Trim(nil, filled, nil), rest
	return &out
}
