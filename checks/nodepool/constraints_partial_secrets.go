package nodepool

// partialSecretConstraints returns what some of a NodePool's Secrets prove during an update. The HyperShift
// operator selects one ignition payload, and maintains its Secrets. An incomplete list cannot show which,
// but it can rule out two:
//
//	token-workers-aaaa  has an expiry  so not aaaa, the completed payload, which the old nodes run
//	token-workers-bbbb  created 09:00
//	token-workers-cccc  created 09:30  so not bbbb, the deployed payload, which the MachineDeployment has
//
// Each constraint rejects the Worlds, or guesses at the operator's unrecorded hashes, that disagree.
func partialSecretConstraints(p *Pool) []constraint {
	var out []constraint
	if token, ok := p.Secret(TokenSecret, p.Hashes.Completed.Value); ok && token.hasExpiry() {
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
			return !w.deployedDiffersFromCompleted() || w.selectedPayload() != token.Hash
		},
	}
}

// successorOfDeployed returns an unexpiring token that the operator selected after the deployed one. It
// needs both Secrets of the deployed payload, and secret cleanup that expires the tokens of abandoned
// payloads.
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
				return true
			}
			return w.selectedPayload() != w.deployedHash()
		},
	}
}
