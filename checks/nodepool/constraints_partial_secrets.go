package nodepool

// partialSecretConstraints returns what some of a NodePool's Secrets prove during an update. The HyperShift
// operator selects one ignition payload, and maintains its Secrets. An incomplete list cannot show which,
// but it can rule out two:
//
//	token-workers-aaaa  has an expiry  so not aaaa, the completed payload, which the old nodes run
//	token-workers-bbbb  created 09:00
//	token-workers-cccc  created 09:30  so not bbbb, the deployed payload, which the MachineDeployment has
//
// The selection depends on hashes that the operator does not record, so every guess at them (a World) is
// tried, and each constraint rejects the guesses that disagree. These two are only heuristic: they give
// way to stronger evidence.
func partialSecretConstraints(p *Pool) []constraint {
	var out []constraint
	if token, ok := p.Secret(TokenSecret, p.Hashes.Completed.Value); ok && token.HasExpiry {
		out = append(out, completedIsRetired(token))
	}
	if token, ok := p.successorOfDeployed(); ok {
		out = append(out, deployedIsSuperseded(token))
	}
	return out
}

// completedIsRetired concludes from an expiring token that the completed payload is not the selected
// one. A return to that payload would have removed the expiry.
func completedIsRetired(token *Secret) constraint {
	return constraint{
		observation: "token secret " + token.Name + " has an expiry annotation",
		citedFor:    []operatorInput{inputCurrentHash}, kind: heuristic,
		allows: func(w *World) bool {
			if !w.deployedDiffersFromCompleted() { // No rollout is under way.
				return true
			}
			return w.selectedPayload() != token.Hash
		},
	}
}

// successorOfDeployed returns an unexpiring token that the operator selected after the deployed one. That
// shows only if the operator's cleanup (the janitor) runs. Otherwise the token of an abandoned payload has
// no expiry either.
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

// deployedIsSuperseded concludes from a newer token that the deployed payload is not the selected one.
func deployedIsSuperseded(successor *Secret) constraint {
	return constraint{
		observation: "token secret " + successor.Name + " is newer than the deployed one",
		citedFor:    []operatorInput{inputCurrentHash}, kind: heuristic,
		allows: func(w *World) bool {
			if !w.mayKeepOrSupersedeRollout() {
				return true // no rollout is unfinished, or the operator is too old to have a choice of payloads
			}
			return w.selectedPayload() != w.DeployedHash
		},
	}
}
