package source

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// forStream is a copy for reading one stream.
func (v *Variables) forStream() *Variables {
	if v == nil {
		return nil
	}
	return &Variables{given: v.given, secrets: v.secrets, applied: v.applied}
}

func (v *Variables) fill(o *model.Object) *model.Object {
	if v == nil || !o.Mentions("${") {
		return o
	}
	v.met = true
	return variables.Scope{Given: v.given, Flux: v.assumed, Assumed: true, Secret: v.isSecret}.Fill(o)
}

func (v *Variables) isSecret(_, value string) bool { return v.secrets[value] != "" }

// assume takes the values on which the Kustomizations in a stream agree, and reports
// whether there are any. A stream has no paths that would show what they build.
func (v *Variables) assume(s *model.Snapshot) bool {
	if v == nil || !v.met {
		return false
	}
	all := lists.Pick(s.Every(manifest.Kustomization), func(k *model.Object) (map[string]string, bool) {
		return v.postBuild(s, k), k.Find("spec", "postBuild").Exists()
	})
	if all = slices.CompactFunc(all, maps.Equal); len(all) == 1 {
		v.assumed = all[0]
	}
	return v.assumed != nil
}

// postBuild are the values of a Kustomization, as far as a snapshot has them.
func (v *Variables) postBuild(s *model.Snapshot, k *model.Object) map[string]string {
	out := map[string]string{}
	for _, from := range k.Get("spec", "postBuild", "substituteFrom").Items() {
		if o, ok := s.Get(model.GroupKind{Kind: from.Get("kind").Text()}, k.Namespace, from.Get("name").Text()); ok && !o.Get("sops").Exists() {
			values, secret := manifestValues(o)
			v.take(out, values, secret)
		}
	}
	for name, value := range k.Get("spec", "postBuild", "substitute").Fields() {
		out[name] = value.Written()
	}
	return out
}

// Applied reports whether Load rendered a Flux or Argo CD object.
func (v *Variables) Applied(by *model.Object) bool { return v.applied[by.Origin.File+" "+by.Name] }
