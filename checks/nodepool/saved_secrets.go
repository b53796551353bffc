package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// `kubectl get -o yaml` saves a List, which does not say whether it has the whole namespace or
// a selection. So it never proves that a Secret is missing, but it does tell about the state.

// savedWithNamespace reports whether the pool's Secrets are in one List with Secrets of their
// namespace that have nothing to do with any pool, which shows that they were not picked by name.
// A List without the deployed payload is a selection, whatever else it has.
func (p *Pool) savedWithNamespace() bool {
	if !p.hasDeployedSecrets() || len(p.Unread) > 0 {
		return false
	}

	list := p.Secrets[0].Object.Origin
	elsewhere := slices.ContainsFunc(p.Secrets, func(s *Secret) bool { return s.Object.Origin != list })
	if list.File == "" || elsewhere {
		return false
	}

	return slices.ContainsFunc(p.Snapshot.List(SecretKind, p.ControlPlaneNamespace), func(o *model.Object) bool {
		return o.Origin == list && unrelatedToPools(o)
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

// unrelatedToPools reports whether a Secret from a cluster is neither a payload nor its pull secret.
func unrelatedToPools(secret *model.Object) bool {
	if secret.Rendered() || secret.Name == "pull-secret" {
		return false
	}
	_, boots := newSecret(secret, "")
	return !boots
}

// hasAllTokens reports whether the newest token of the input can be taken for the pool's newest.
func (p *Pool) hasAllTokens() bool { return p.Has.Secrets || p.savedWithNamespace() }

// selectionConstraints are what some of the Secrets prove during an update, whatever the others are.
func selectionConstraints(p *Pool) []constraint {
	var out []constraint
	if token, ok := p.Secret(TokenSecret, p.Hashes.Completed.Value); ok && token.Marked {
		out = append(out, completedIsRetired(token))
	}
	if token, ok := p.successorOfDeployed(); ok {
		out = append(out, deployedIsSuperseded(token))
	}
	return out
}

// completedIsRetired holds because a return to the completed payload removes the expiry of its token.
func completedIsRetired(token *Secret) constraint {
	return constraint{
		source: "token secret " + token.Name + " has an expiry annotation",
		about:  []string{"H"}, kind: circumstantial,
		holds: func(w *World) bool { return !w.deployedAhead() || outcome(w).Effective != token.Hash },
	}
}

// successorOfDeployed finds a live token that was selected after the deployed one. That takes both
// Secrets of the deployed payload, and a janitor that marks the tokens of abandoned payloads.
func (p *Pool) successorOfDeployed() (*Secret, bool) {
	if !p.hasDeployedSecrets() {
		return nil, false
	}

	newest, ok := p.newestToken()
	if !ok || JanitorWorks(p) != Yes {
		return nil, false
	}
	return newest, newest.Hash != p.Hashes.Deployed.Value
}

func deployedIsSuperseded(successor *Secret) constraint {
	return constraint{
		source: "token secret " + successor.Name + " is newer than the deployed one",
		about:  []string{"H"}, kind: circumstantial,
		holds: func(w *World) bool {
			if !w.dualHash() || !w.deployedAhead() {
				return true
			}
			return outcome(w).Effective != w.deployedHash()
		},
	}
}
