package rules

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// secretOrConfigMap is a Secret or ConfigMap with its known keys.
type secretOrConfigMap struct {
	// object is the Secret or ConfigMap itself, or a SealedSecret or ExternalSecret that creates it.
	object *model.Object
	keys   []string
	// complete is false if it may have more keys.
	complete bool
}

func (d secretOrConfigMap) certainlyLacks(key string) bool {
	if key == "" || !d.complete {
		return false
	}
	return !slices.Contains(d.keys, key)
}

func secretsAndConfigMapsIn(state compare.State) map[model.Reference]secretOrConfigMap {
	out := map[model.Reference]secretOrConfigMap{}
	for _, gk := range kinds.SecretAndConfigMapKinds {
		for _, o := range state.List(gk, "") {
			data := secretOrConfigMap{object: o}
			data.keys, data.complete = kinds.DataKeys(o)

			// If a dump of a cluster has both a Secret and the object that creates it, the creator's
			// keys count. If both are manifests, either may win, so the keys are uncertain.
			if other, twice := out[kinds.SecretOf(o)]; twice && !ownership.IsFromCluster(other.object) {
				data.complete = false
			}
			out[kinds.SecretOf(o)] = data
		}
	}
	return out
}
