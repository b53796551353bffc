package source

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// forStream returns a copy for reading one stream of manifests, so that the postBuild values found in it
// do not apply to the next one.
func (v *Variables) forStream() *Variables {
	if v == nil {
		return nil
	}
	return &Variables{given: v.given, secrets: v.secrets}
}

// substitute fills in the ${NAME} placeholders of an object, from the given values or else Flux's.
func (v *Variables) substitute(o *model.Object) *model.Object {
	if v == nil || !o.Mentions("${") && !manifest.AsKubectlReads(o).Mentions("${") {
		return o
	}
	v.sawPlaceholder = true
	return variables.Scope{
		Given:   v.given,
		Flux:    v.postBuildDefaults,
		Assumed: true, // Nothing proves that the Kustomization with these values applies this object.
		Secret:  v.isSecret,
	}.Fill(o)
}

func (v *Variables) isSecret(_, value string) bool { return v.secrets[value] != "" }

// adoptPostBuildValues is called after a first pass over piped manifests, such as the output of
// `kustomize build`. They may contain both a pool with ${VERSION}, and the Flux Kustomization whose
// spec.postBuild defines it. If the result is true, the caller reads them again to substitute the values.
//
// A stream has no paths that would show which Kustomization builds an object, so the values are adopted
// only if all Kustomizations with a postBuild agree.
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
			maps.Copy(out, v.readValues(o))
		}
	}
	for name, value := range k.Get("spec", "postBuild", "substitute").Fields() {
		out[name] = value.Written()
	}
	return out
}
