package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// This file draws conclusions from Secrets that were saved with `kubectl get -o yaml`. Such a List does
// not say whether it has the whole namespace or a selection, so it never proves that a Secret is missing.

// savedWithWholeNamespace reports whether the pool's Secrets are in one List with Secrets that are
// unrelated to any pool, which shows that they were not picked by name. A List that lacks the deployed
// payload's Secrets always counts as a selection.
func (p *Pool) savedWithWholeNamespace() bool {
	if !p.hasDeployedSecrets() || len(p.Unread) > 0 {
		return false
	}

	origin := p.Secrets[0].Object.Origin
	elsewhere := slices.ContainsFunc(p.Secrets, func(s *Secret) bool { return s.Object.Origin != origin })
	if origin.File == "" || elsewhere {
		return false // they were not saved together
	}

	return slices.ContainsFunc(p.Snapshot.List(SecretKind, p.ControlPlaneNamespace), func(o *model.Object) bool {
		return o.Origin == origin && unrelatedToPools(o)
	})
}

// hasDeployedSecrets reports whether the input has both Secrets of the deployed payload, with their age.
func (p *Pool) hasDeployedSecrets() bool {
	for _, role := range []SecretRole{TokenSecret, UserDataSecret} {
		if s, ok := p.Secret(role, p.Hashes.Deployed.Value); !ok || s.Created.IsZero() {
			return false
		}
	}
	return true
}

// unrelatedToPools reports whether a Secret from a cluster is neither a token, user-data nor the pull
// secret.
func unrelatedToPools(secret *model.Object) bool {
	if secret.Rendered() || secret.Name == "pull-secret" {
		return false
	}
	_, isPayloadSecret := newSecret(secret, "")
	return !isPayloadSecret
}

// hasAllTokens reports whether the input is taken to have all token Secrets of the pool.
func (p *Pool) hasAllTokens() bool { return p.inputHasAllSecrets() || p.savedWithWholeNamespace() }
