package nodepool

// outcomeWithoutJanitor predicts what happens to a Secret on a platform where the operator's secret
// cleanup (janitor) does not run. w has one possible set of payload hashes: current (which the operator
// would generate now), deployed (on the workload) and completed (on all nodes).
//
// Every such Secret stays. It is Leftover only if the input shows that no machine needs it. Whether it
// may be deleted is a stricter question, which package secretstate answers.
func (sp secretPredictor) outcomeWithoutJanitor(s secretRef, w *possibleWorld) secretOutcome {
	const noCleanup = ", and the operator does not clean up old Secrets on this platform"

	switch {
	case s.hasHash(w.deployedHash()):
		return sp.outcomeOfUnmaintainedDeployed(w)
	case sp.useOf(s).needed == Yes:
		return secretOutcome{Fate: Kept, because: "a Machine or MachineSet references this Secret" + noCleanup}
	case isKeptByJanitor(s, w):
		return secretOutcome{Fate: Kept, because: "this Secret belongs to the pool's newest or last completed payload" + noCleanup}
	case s.role == UserDataSecret && s.hasHash(w.completedHash()):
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

// outcomeWithJanitor predicts what secret cleanup does: it keeps the Secrets of the hashes that the
// operator knows, and removes any other when that Secret next changes.
func (sp secretPredictor) outcomeWithJanitor(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.hasHash(w.deployedHash()) && isKeptByJanitor(s, w):
		return sp.outcomeOfUnmaintainedDeployed(w)
	case isKeptByJanitor(s, w):
		return secretOutcome{Fate: Kept, because: "the operator keeps the Secrets of this payload, because it is the pool's newest or last completed one"}
	case s.role == TokenSecret:
		return secretOutcome{Fate: Expiring, because: "the HyperShift operator will set this Secret to expire in 2 hours, because the pool has switched to a different payload"}
	}
	return secretOutcome{Fate: Deleted, because: "the HyperShift operator will delete this Secret, because the pool has switched to a different payload"}
}

// isKeptByJanitor reports whether the Secret has the current hash or, for newer operators (those with a
// rollout hash), the completed or deployed one.
func isKeptByJanitor(s secretRef, w *possibleWorld) bool {
	if s.hasHash(w.currentHash()) {
		return true
	}

	recorded := s.hasHash(w.completedHash()) || s.hasHash(w.deployedHash())
	return recorded && w.operatorHasRolloutHash()
}
