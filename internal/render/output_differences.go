package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// MarkDifferences finds the fields that depend on something unknown, such as $ARGOCD_APP_REVISION. The
// caller has rendered others with another value for it. Each field that differs gets a copy of mark. Names
// may differ too, so objects are paired by template, kind and order.
func (out *Output) MarkDifferences(others []*model.Object, mark Opaque) {
	others = slices.Clone(others)
	for _, o := range out.Objects {
		i := slices.IndexFunc(others, func(other *model.Object) bool {
			return other.Kind == o.Kind && other.Origin.Template == o.Origin.Template
		})
		if i < 0 { // the other render lacks the whole object
			o.Opaque = append(o.Opaque, Opaque{Field: "spec", Token: mark.Token, Reason: mark.Reason})
			continue
		}
		visitDifferences(o.Value, others[i].Value, func(v model.Value) {
			mark.Field, mark.Masked = v.Path(), v.IsScalar()
			o.Opaque = append(o.Opaque, mark)
		})
		others = slices.Delete(others, i, i+1)
	}
	if i := slices.IndexFunc(others, func(o *model.Object) bool { return kinds.DescribesMachines(o.GroupKind()) }); i >= 0 {
		out.Gaps = append(out.Gaps, ReviewGap("whether the output contains a "+others[i].Kind+" "+mark.Reason.String()))
	}
}

func visitDifferences(a, b model.Value, visit func(model.Value)) {
	switch {
	case a.IsMap() && b.IsMap():
		for key, field := range a.Fields() {
			visitDifferences(field, b.Get(key), visit)
		}
		for key := range b.Fields() {
			if !a.Get(key).Present() {
				visit(a.Get(key))
			}
		}
	case a.IsList() && len(a.Items()) == len(b.Items()):
		others := b.Items()
		for i, item := range a.Items() {
			visitDifferences(item, others[i], visit)
		}
	case manifest.Canonical(a) != manifest.Canonical(b):
		visit(a)
	}
}
