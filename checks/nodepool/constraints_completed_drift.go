package nodepool

// completedDriftConstraints recognizes CompletedDrift by three signs:
//
//  1. ConfigUpdatePending is True, so no change is requested.
//  2. The deployed payload is not the completed one, so a rollout is unfinished.
//  3. The completed payload's token has no expiry. That rollout began by setting one, so the operator has
//     maintained the token since, which it does only in CompletedDrift.
//
// The signs remain if a further management-side change turns the state into the harmless ManagementDrift. No object
// shows that, so the constraint is a heuristic, and the report mentions the possibility.
func completedDriftConstraints(p *Pool) []constraint {
	pending, _ := p.Current(configUpdatePending)
	if !pending.True() || !p.lastReconcileIsCurrent() || !p.Hashes.deployedNotCompleted() {
		return nil
	}
	token, exists := p.Secret(TokenSecret, p.Hashes.Completed.Value)
	if !exists || token.HasExpiry {
		return nil
	}

	return []constraint{{
		observation: "token secret " + token.Name + " of the last completed rollout has no expiry annotation, although another payload is deployed",
		citedFor:    []operatorInput{inputCurrentHash}, kind: heuristic,
		allows: func(w *World) bool {
			return !w.operatorHasRolloutHash() || decideWithoutPath(w).State == CompletedDrift
		},
	}}
}
