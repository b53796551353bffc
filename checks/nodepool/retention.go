package nodepool

// The HyperShift operator creates a token Secret and a user data Secret for each ignition payload of a NodePool,
// with the payload's hash in their names. It refreshes one such pair. This file predicts what becomes of the
// others, which depends on the role of their payload:
//
//	current    the operator would generate it now
//	deployed   the pool's MachineDeployment or MachineSet refers to it
//	completed  it was the last to reach all nodes
//
// The objects may not show which payload has which role. A possibleWorld is one guess at that.

// outcomeWithoutJanitor is for a platform on which the operator's cleanup of old Secrets, its janitor, does not run.
//
// Every such Secret stays. It is Leftover only if the input shows that no machine needs it. Whether it
// may be deleted is a stricter question, which package secretstate answers.
func (sp secretPredictor) outcomeWithoutJanitor(s secretRef, w *possibleWorld) secretOutcome {
	const noCleanup = ", and the operator does not clean up old Secrets on this platform"

	switch {
	case s.hasHash(w.DeployedHash):
		return sp.outcomeOfUnmaintainedDeployed(w)
	case sp.useOf(s).needed == Yes:
		return secretOutcome{Fate: Kept, because: "a Machine or MachineSet references this Secret" + noCleanup}
	case isOfTrackedPayload(s, w):
		return secretOutcome{Fate: Kept, because: "this Secret belongs to the pool's newest or last completed payload" + noCleanup}
	case s.role == UserDataSecret && s.hasHash(w.CompletedHash):
		return secretOutcome{Fate: Kept, because: "the machines that the rollout replaces have booted with this Secret" + noCleanup}
	case sp.useOf(s).needed == Unknown:
		return secretOutcome{Fate: UnknownFate, because: "the operator does not clean up old Secrets on this platform, and the input may lack a Machine or MachineSet that needs this Secret"}
	}

	reason := "this Secret belongs to an earlier payload"
	if referrers := sp.useOf(s).referrers; len(referrers) > 0 {
		reason += ", which " + referrers[0].Kind + " " + referrers[0].Name + " still references"
	}
	return secretOutcome{Fate: Leftover, because: reason + noCleanup}
}

// outcomeWithJanitor predicts what the janitor does: it keeps the Secrets of the payloads that the
// operator tracks, and removes any other when that Secret next changes.
func (sp secretPredictor) outcomeWithJanitor(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.hasHash(w.DeployedHash) && isOfTrackedPayload(s, w):
		return sp.outcomeOfUnmaintainedDeployed(w)
	case isOfTrackedPayload(s, w):
		return secretOutcome{Fate: Kept, because: "the operator keeps the Secrets of this payload, because it is the pool's newest or last completed one"}
	case s.role == TokenSecret:
		return secretOutcome{Fate: Expiring, because: "the HyperShift operator will set this Secret to expire in 2 hours, because the pool has switched to a different payload"}
	}
	return secretOutcome{Fate: Deleted, because: "the HyperShift operator will delete this Secret, because the pool has switched to a different payload"}
}

// isOfTrackedPayload reports whether the operator still knows the Secret's payload. Every operator knows the
// current one. Newer operators, which record a rollout hash, also know the completed and the deployed one.
func isOfTrackedPayload(s secretRef, w *possibleWorld) bool {
	if s.hasHash(w.CurrentHash) {
		return true
	}

	isCompletedOrDeployed := s.hasHash(w.CompletedHash) || s.hasHash(w.DeployedHash)
	return isCompletedOrDeployed && w.operatorHasRolloutHash()
}
