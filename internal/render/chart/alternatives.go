package chart

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A chart may write a pool in one of several forms, such as a MachineDeployment or a MachinePool.
// If hidden values (ones that cannot be read) could choose another form, that form is recorded as an
// unknown field of the rendered pool, and not as a further object.

// indexAlternatives gives u.alternatives a key for each pool name. The value is the rendered pool if
// the chart has another form of it (a document without Text), and nil otherwise.
func (u *unknownMarker) indexAlternatives() {
	u.alternatives = map[string]*render.Object{}
	rendered := map[string][]*render.Object{}
	for _, o := range u.out.Objects {
		if kinds.RoleOf(o.GroupKind()) == kinds.Pool {
			rendered[o.Name] = append(rendered[o.Name], o)
			u.alternatives[o.Name] = nil
		}
	}
	for _, m := range u.rendered.Manifests {
		for _, d := range m.Documents {
			if d.Text != "" || !hasOnlyRole(d, kinds.Pool) {
				continue
			}
			u.alternatives[d.Name.Text] = nil
			// A pool without machines never rolls, whatever its other form has.
			if pools := rendered[d.Name.Text]; len(pools) == 1 && pools[0].Find("spec", "replicas").Text() != "0" {
				u.alternatives[d.Name.Text] = pools[0]
			}
		}
	}
}

// renderedPoolFor returns the rendered pool of which an unrendered document is another form, or is that
// form's bootstrap configuration or infrastructure. It returns nil for any other document.
func (u *unknownMarker) renderedPoolFor(d partial.Document) *render.Object {
	// The other form counts only if overridable values or the cluster's capabilities alone select it.
	if d.Text != "" || combinedFields(d).Causes.Has(^(partial.Assumed | partial.Capability)) {
		return nil
	}
	switch {
	case hasOnlyRole(d, kinds.Pool):
		return u.alternatives[d.Name.Text]
	case !hasOnlyRole(d, kinds.BootstrapConfig) && !hasOnlyRole(d, kinds.InfrastructurePool):
		return nil
	}
	// These have the name of their pool, often with a hash of their content.
	name := d.Name.Text
	if _, isPool := u.alternatives[name]; !isPool {
		name = name[:max(0, strings.LastIndex(name, "-"))]
	}
	return u.alternatives[name]
}

// hasOnlyRole reports whether every kind that the document may have has that role.
func hasOnlyRole(d partial.Document, role kinds.Role) bool {
	all := kindsOf(d)
	hasOtherRole := func(gk model.GroupKind) bool { return kinds.RoleOf(gk) != role }
	return len(all) > 0 && !slices.ContainsFunc(all, hasOtherRole) && !slices.ContainsFunc(d.Kinds, isComputed)
}

func (u *unknownMarker) markAlternative(pool *render.Object, template string, d partial.Document) {
	content := combinedFields(d)
	pool.Opaque = append(pool.Opaque, render.Opaque{Field: "spec", Token: content.Token, Layout: content.Layout, Reason: u.reason(content.Causes), Assumed: true, Computed: true})
	// A base revision without this release has no such mark to compare, and may have the other form. So
	// a gap (an unrendered part) with a constant digest is added: it counts only when the release is new.
	u.addUnrenderedGap(template, d, partial.Field{Token: manifest.Hash("another form", d.Kinds[0].Text), Causes: content.Causes})
}
