package suppression

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// SecretsOf finds the secret values of the input: those that its objects hold, and those
// that rendering met on the way.
func SecretsOf(variables *source.Variables, snapshots ...*model.Snapshot) *mask.Secrets {
	var documents []model.Value
	seen := map[*model.Object]bool{} // the two sides share what did not change
	for _, s := range snapshots {
		if s == nil {
			continue
		}
		for _, o := range s.Every() {
			if !seen[o] {
				seen[o], documents = true, append(documents, o.Value)
			}
		}
	}
	secrets := new(mask.Secrets)
	secrets.Add(variables.Credentials()...)
	secrets.Collect(documents)
	return secrets
}
