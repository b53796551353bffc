package chart

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A chart may write a pool in one of several forms:
//
//	{{ if .Values.useMachinePools }}
//	kind: MachinePool          # named workers; not rendered with the values that can be read
//	{{ else }}
//	kind: MachineDeployment    # named workers; rendered
//	{{ end }}
//
// An encrypted values file may choose the MachinePool. That is still the pool "workers", so an edit of
// the MachinePool is reported as an unknown change of the rendered pool, and not as a further object.

// alternativeForms matches unrendered documents with the rendered pools that they may stand in for.
type alternativeForms struct {
	// isPoolName has the names of all pools, rendered or not.
	isPoolName map[string]bool
	// renderedPools are those that also have an unrendered form, by name.
	renderedPools map[string]*render.Object
}

func findAlternativeForms(objects []*render.Object, manifests []helm.Manifest) alternativeForms {
	forms := alternativeForms{isPoolName: map[string]bool{}, renderedPools: map[string]*render.Object{}}
	poolsByName := map[string][]*render.Object{}
	for _, o := range objects {
		if kinds.RoleOf(o.GroupKind()) == kinds.Pool {
			poolsByName[o.Name] = append(poolsByName[o.Name], o)
			forms.isPoolName[o.Name] = true
		}
	}

	for _, m := range manifests {
		for _, d := range m.Documents {
			if isRendered(d) || !hasOnlyRole(d, kinds.Pool) {
				continue
			}
			name := d.Name.Text
			forms.isPoolName[name] = true
			// A pool without machines never rolls, whatever its other form has.
			if pools := poolsByName[name]; len(pools) == 1 && pools[0].Find("spec", "replicas").Text() != "0" {
				forms.renderedPools[name] = pools[0]
			}
		}
	}
	return forms
}

// renderedPoolFor returns the rendered pool of which d is another form, or is that form's bootstrap
// configuration or infrastructure. It returns nil for any other document.
func (forms alternativeForms) renderedPoolFor(d partial.Document) *render.Object {
	// If ciphertext or a `lookup` decides, the rendered form is not even the probable one.
	if isRendered(d) || !hasProbableValue(specSummary(d).Causes) {
		return nil
	}

	name := d.Name.Text
	switch {
	case hasOnlyRole(d, kinds.Pool):
		return forms.renderedPools[name]
	case hasOnlyRole(d, kinds.BootstrapConfig), hasOnlyRole(d, kinds.InfrastructurePool):
		if !forms.isPoolName[name] { // it may end in a hash, as in workers-1a2b
			name = name[:max(0, strings.LastIndex(name, "-"))]
		}
		return forms.renderedPools[name]
	}
	return nil
}

// hasOnlyRole reports whether every kind that the document may have has that role.
func hasOnlyRole(d partial.Document, role kinds.Role) bool {
	all := kindsOf(d)
	hasOtherRole := func(gk model.GroupKind) bool { return kinds.RoleOf(gk) != role }
	return len(all) > 0 && !slices.ContainsFunc(all, hasOtherRole) && !slices.ContainsFunc(d.Kinds, isComputed)
}

// markAlternative attaches the digests of d to the spec of pool, so that an edit of d changes the pool.
func (u *unknownMarker) markAlternative(pool *render.Object, template string, d partial.Document) {
	spec := specSummary(d)
	pool.Opaque = append(pool.Opaque, render.Opaque{
		Field:    "spec",
		Token:    spec.Token,  // a digest of the text of d
		Layout:   spec.Layout, // a digest of its indentation and branches
		Reason:   u.reason(spec.Causes),
		Assumed:  true, // the rendered spec is the probable one, so rules still compare it
		Computed: true, // the digests are of the template, and not of a value
	})

	// If the change adds the release, the base has no such digests to compare, but may have the pool in
	// the other form. So d is also reported as unrendered, with a digest that no later edit changes.
	constantDigest := manifest.Hash("another form", d.Kinds[0].Text)
	u.addUnrenderedGap(template, d, partial.Field{Token: constantDigest, Causes: spec.Causes})
}
