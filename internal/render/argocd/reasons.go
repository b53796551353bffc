package argocd

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"

// Each reason in this file has a key, followed by the text that reports show. The text can be reworded.
// The key must never change, because users' baselines and approvals store a hash of it.

// These say why the value of a field is unknown. Each completes a sentence that begins with the field.
var (
	dependsOnRevision = wording.New(
		"depends on ARGOCD_APP_REVISION",
		"depends on ARGOCD_APP_REVISION",
	)
	changesWithEveryCommit = wording.Phrase{
		Key:  "%s, which changes with every commit",
		Text: "%s, which changes with every commit",
	}
	dependsOnRepeatedValuesFile = wording.New(
		"depends on a values file that is listed twice, which Argo CD applies once only since 3.5",
		"depends on a values file that is listed twice, which Argo CD applies once only since 3.4",
	)
)
