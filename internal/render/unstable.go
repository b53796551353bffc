package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markUnstable finds the fields that depend on random functions or the clock. Their token is
// the unit's digest, so they count as changed whenever its inputs do.
func (r *recipe) markUnstable(rel *release, rendered *helm.Output, out *output) {
	mark := Opaque{Token: r.digest, Reason: "depends on a random value or the clock", Random: true}
	if slices.ContainsFunc(rendered.Manifests, func(m helm.Manifest) bool { return m.RandomVariant != nil }) {
		// If the variant does not parse, every object lacks its counterpart.
		others, _ := r.parseRelease(rel, rendered, func(m helm.Manifest) []byte {
			if m.RandomVariant != nil {
				return m.RandomVariant
			}
			return m.Text
		})
		out.markDifferences(others, mark)
	}
	for _, m := range rendered.Manifests {
		for _, o := range out.objects {
			if m.Uncertain && o.Origin.Template == m.Template {
				o.Opaque = append(o.Opaque, Opaque{Field: "spec", Token: mark.Token, Reason: mark.Reason})
			}
		}
	}
}

// markDifferences marks the fields in which another render of the same inputs differs.
// Names may differ too, so objects are paired by template, kind and order.
func (out *output) markDifferences(others []*checks.Object, mark Opaque) {
	others = slices.Clone(others)
	for _, o := range out.objects {
		i := slices.IndexFunc(others, func(other *checks.Object) bool {
			return other.Kind == o.Kind && other.Origin.Template == o.Origin.Template
		})
		if i < 0 {
			o.Opaque = append(o.Opaque, Opaque{Field: "spec", Token: mark.Token, Reason: mark.Reason})
			continue
		}
		differences(o.Value, others[i].Value, func(v checks.Value) {
			mark.Field, mark.Masked = v.Path(), v.IsScalar()
			o.Opaque = append(o.Opaque, mark)
		})
		others = slices.Delete(others, i, i+1)
	}
	if i := slices.IndexFunc(others, func(o *checks.Object) bool { return kinds.Describes(o.GroupKind()) }); i >= 0 {
		out.gaps = append(out.gaps, Gap{Reason: "whether it makes a " + others[i].Kind + " " + mark.Reason, How: reviewIt, Latent: true, HidesObjects: true})
	}
}

func differences(a, b checks.Value, visit func(checks.Value)) {
	switch {
	case a.IsMap() && b.IsMap():
		for key, field := range a.Fields() {
			differences(field, b.Get(key), visit)
		}
		for key := range b.Fields() {
			if !a.Get(key).Present() {
				visit(a.Get(key))
			}
		}
	case a.IsList() && len(a.Items()) == len(b.Items()):
		others := b.Items()
		for i, item := range a.Items() {
			differences(item, others[i], visit)
		}
	case manifest.Canonical(a) != manifest.Canonical(b):
		visit(a)
	}
}
