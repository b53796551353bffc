package source

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// forStream returns a copy without the state that reading one stream of manifests sets.
func (v *Variables) forStream() *Variables {
	if v == nil {
		return nil
	}
	return &Variables{given: v.given, secrets: v.secrets, renderedUnits: v.renderedUnits}
}

// substitute fills in the ${NAME} placeholders of an object, from the given values or else Flux's.
func (v *Variables) substitute(o *model.Object) *model.Object {
	if v == nil || !o.Mentions("${") {
		return o
	}
	v.sawPlaceholder = true
	return variables.Scope{Given: v.given, Flux: v.postBuildDefaults, Assumed: true, Secret: v.isSecret}.Fill(o)
}

func (v *Variables) isSecret(_, value string) bool { return v.secrets[value] != "" }

// adoptPostBuildValues takes the postBuild values of a stream's Flux Kustomizations if they all agree,
// and reports whether it did. A stream has no paths that would show which Kustomization builds an
// object.
func (v *Variables) adoptPostBuildValues(s *model.Snapshot) bool {
	if v == nil || !v.sawPlaceholder {
		return false
	}
	all := lists.FilterMap(s.Every(manifest.Kustomization), func(k *model.Object) (map[string]string, bool) {
		return v.postBuildValues(s, k), k.Find("spec", "postBuild").Exists()
	})
	all = slices.CompactFunc(all, maps.Equal)
	if len(all) == 1 {
		v.postBuildDefaults = all[0]
	}
	return v.postBuildDefaults != nil
}

// postBuildValues returns the variables of the Kustomization k, as far as the snapshot has their
// sources.
func (v *Variables) postBuildValues(s *model.Snapshot, k *model.Object) map[string]string {
	out := map[string]string{}
	for _, from := range k.Get("spec", "postBuild", "substituteFrom").Items() {
		if o, ok := s.Get(model.GroupKind{Kind: from.Get("kind").Text()}, k.Namespace, from.Get("name").Text()); ok && !o.Get("sops").Exists() {
			values, secret := manifestValues(o)
			v.copyValues(out, values, secret)
		}
	}
	for name, value := range k.Get("spec", "postBuild", "substitute").Fields() {
		out[name] = value.Written()
	}
	return out
}

// Applied reports whether Load rendered a Flux or Argo CD object.
func (v *Variables) Applied(by *model.Object) bool {
	return v.renderedUnits[by.Origin.File+" "+by.Name]
}
