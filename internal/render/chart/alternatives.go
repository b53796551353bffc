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

// A chart may write a pool in one of several forms, such as a MachineDeployment or a
// MachinePool. If hidden values could choose another form, that is a hidden branch of the
// pool that is rendered, and not a further object.

// findAlternatives notes each name of a pool. Its entry is the rendered pool if that has another form.
func (u *unknownMarker) findAlternatives() {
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

// poolOf returns the rendered pool of which a document is another form, or the bootstrap
// configuration or infrastructure of that form.
func (u *unknownMarker) poolOf(d partial.Document) *render.Object {
	if d.Text != "" || allFields(d).Causes.Has(^(partial.Assumed | partial.Capability)) {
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

func hasOnlyRole(d partial.Document, role kinds.Role) bool {
	all := kindsOf(d)
	other := func(gk model.GroupKind) bool { return kinds.RoleOf(gk) != role }
	return len(all) > 0 && !slices.ContainsFunc(all, other) && !slices.ContainsFunc(d.Kinds, isComputed)
}

func (u *unknownMarker) markAlternative(pool *render.Object, template string, d partial.Document) {
	content := allFields(d)
	pool.Opaque = append(pool.Opaque, render.Opaque{Field: "spec", Token: content.Token, Layout: content.Layout, Reason: u.reason(content.Causes), Assumed: true, Computed: true})
	// A base without the release has no token to compare, and may hold the other form. So a
	// gap remains, which is the same in all revisions.
	u.missing(template, d, partial.Field{Token: manifest.Hash("another form", d.Kinds[0].Text), Causes: content.Causes})
}
