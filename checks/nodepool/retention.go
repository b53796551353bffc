package nodepool

import "slices"

// outcomeWithoutJanitor predicts what happens to a Secret on a platform where the operator's secret
// cleanup (janitor) does not run. w has one possible set of payload hashes: current (which the operator
// would generate now), deployed (on the workload) and completed (on all nodes).
func (sp secretPredictor) outcomeWithoutJanitor(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.hasHash(w.deployedHash()):
		return sp.outcomeOfUnmaintainedDeployed(w)
	case sp.isReferenced(s):
		return secretOutcome{Kept, "", "a Machine or MachineSet references it, and secret cleanup does not run on this platform"}
	case isKeptByJanitor(s, w):
		return secretOutcome{Kept, "", "it belongs to a recorded hash, and secret cleanup does not run on this platform"}
	}
	return secretOutcome{Leftover, "", "it is unused, but stays forever because secret cleanup does not run on this platform"}
}

// outcomeWithJanitor predicts what secret cleanup does: it keeps the Secrets of the hashes that the
// operator knows, and removes any other when that Secret next changes.
func (sp secretPredictor) outcomeWithJanitor(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.hasHash(w.deployedHash()) && isKeptByJanitor(s, w):
		return sp.outcomeOfUnmaintainedDeployed(w)
	case isKeptByJanitor(s, w):
		return secretOutcome{Kept, "", "secret cleanup keeps this hash"}
	case s.role == TokenSecret:
		return secretOutcome{Expiring, "", "its hash is not in use: secret cleanup sets it to expire in 2 h when it next runs"}
	}
	return secretOutcome{Deleted, "", "its hash is not in use: secret cleanup deletes it when it next runs"}
}

// isKeptByJanitor reports whether the Secret has the current hash or, for newer operators (those with a
// rollout hash), the completed or deployed one.
func isKeptByJanitor(s secretRef, w *possibleWorld) bool {
	if s.hasHash(w.currentHash()) {
		return true
	}

	recorded := s.hasHash(w.completedHash()) || s.hasHash(w.deployedHash())
	return recorded && w.hasRolloutHash()
}

// isReferenced reports whether a Machine, or a MachineSet with replicas, needs the Secret. A Machine
// needs the token only until it has joined.
func (sp secretPredictor) isReferenced(s secretRef) bool {
	name := SecretName(UserDataSecret, sp.Name, s.hash)
	for _, m := range sp.Machines {
		needsIt := s.role == UserDataSecret || m.Node == ""
		if m.Reference == name && needsIt {
			return true
		}
	}
	return slices.ContainsFunc(sp.Revisions, func(r *Workload) bool { return r.Reference == name && r.hasReplicas() })
}

// hasReplicas reports whether a MachineSet has or wants replicas.
func (w *Workload) hasReplicas() bool {
	positive := func(n *int) bool { return n != nil && *n > 0 }
	return positive(w.Counters.Desired) || positive(w.Counters.Total)
}
