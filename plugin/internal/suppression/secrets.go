package suppression

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// SecretsOf returns the secret values in the snapshots' objects, and those that were recorded in
// variables during rendering.
func SecretsOf(variables *source.Variables, snapshots ...*model.Snapshot) *mask.Secrets {
	var documents []model.Value
	seen := map[*model.Object]bool{} // Base and head share their unchanged objects.
	for _, s := range snapshots {
		if s == nil {
			continue
		}
		for _, o := range s.Every() {
			if !seen[o] {
				seen[o] = true
				documents = append(documents, o.Value)
			}
		}
	}
	secrets := new(mask.Secrets)
	secrets.Add(variables.Credentials()...)
	secrets.Collect(documents)
	return secrets
}
