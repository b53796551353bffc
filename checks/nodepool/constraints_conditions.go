package nodepool

// The HyperShift operator sets each of three NodePool conditions by comparing two values, of which it
// records only one. So a condition's status rules out some Worlds, which are guesses at the other value:
//
//	UpdatingVersion      the requested version is not status.version
//	UpdatingConfig       the requested configuration is not that of the last completed rollout
//	ConfigUpdatePending  nothing is updating, but the operator would now generate another payload
//
// An ignition payload is current if the operator would generate it now, deployed once the
// MachineDeployment references it, and completed once all nodes have it.

func updatingVersionConstraints(p *Pool) []constraint {
	c := constraint{citedFor: []operatorInput{inputRequestedVersion, inputCompletedVersion}, kind: fromConditions}
	switch conditionShowsUpdate(p, UpdatingVersion) {
	case Yes:
		c.observation = "condition UpdatingVersion is True"
		c.allows = (*World).versionNotCompleted
	case No:
		c.observation = "condition UpdatingVersion is False"
		c.allows = func(w *World) bool { return !w.versionNotCompleted() }
	default:
		return nil
	}
	return []constraint{c}
}

// updatingConfigConstraints interprets UpdatingConfig. Newer operators compare a rollout hash, which covers
// only what users request, with its value at the last completion, the baseline. Older ones have no such hash.
func updatingConfigConstraints(p *Pool) []constraint {
	c := constraint{citedFor: []operatorInput{inputRequestedConfigHash, inputCurrentHash}, kind: fromConditions}
	switch conditionShowsUpdate(p, UpdatingConfig) {
	case Yes:
		c.observation = "condition UpdatingConfig is True"
		c.allows = fitsUpdatingConfig
	case No:
		c.observation = "condition UpdatingConfig is False"
		c.allows = fitsNotUpdatingConfig
	default:
		return nil
	}
	return []constraint{c}
}

func fitsUpdatingConfig(w *World) bool {
	if w.operatorHasRolloutHash() {
		return w.awaitsFirstBaseline() || w.configChangedSinceCompletion()
	}
	return !w.currentIsCompleted()
}

func fitsNotUpdatingConfig(w *World) bool {
	if w.operatorHasRolloutHash() {
		return !w.configChangedSinceCompletion()
	}
	// An older operator ignores the HostedCluster's global configuration here. A new proxy changes the
	// payload while the condition stays False, so nothing is ruled out.
	return true
}

// updateNeedsNewPayloadConstraints handles an update that has not reached the MachineDeployment yet: the
// conditions report it, but the payload of the old nodes is still deployed. The operator must then want
// another payload. That is wrong only if the update reverts an edit that became part of the pool's first
// baseline, which no object shows.
func updateNeedsNewPayloadConstraints(p *Pool) []constraint {
	if !conditionsShowAnyUpdate(p) {
		return nil
	}
	return []constraint{{
		observation: "an update was requested while the pool still uses the payload of the last completed rollout",
		citedFor:    []operatorInput{inputCurrentHash}, kind: fromConditions,
		allows: func(w *World) bool { return !w.deployedIsCompleted() || w.deployedDiffersFromCurrent() },
	}}
}

// updatePendingConstraints interprets ConfigUpdatePending, with which newer operators report a change of
// their own that they postpone, such as a new HAProxy image. The public code compares the current payload
// with the completed one. Later builds may compare it with the deployed one, so both readings are allowed.
func updatePendingConstraints(p *Pool) []constraint {
	c, ok := p.Current(configUpdatePending)
	if !ok {
		return nil
	}
	if c.True() {
		return []constraint{{
			observation: "condition ConfigUpdatePending is True",
			citedFor:    []operatorInput{inputCurrentHash, inputRequestedVersion, inputRequestedConfigHash}, kind: fromConditions, allows: fitsUpdatePending,
		}}
	}

	if !c.False() || !conditionsRuleOutUpdate(p) {
		return nil
	}

	return []constraint{{
		observation: "nothing is updating and condition ConfigUpdatePending is False",
		citedFor:    []operatorInput{inputCurrentHash}, kind: fromConditions, allows: fitsNoUpdatePending,
	}}
}

func fitsUpdatePending(w *World) bool {
	if !w.operatorHasRolloutHash() {
		return true
	}

	currentPayloadDiffers := w.deployedDiffersFromCurrent() || !w.currentIsCompleted()
	return currentPayloadDiffers && !w.isUpdating()
}

func fitsNoUpdatePending(w *World) bool {
	if !w.operatorHasRolloutHash() {
		return true
	}
	if w.awaitsFirstBaseline() { // Without a baseline, the condition is always False.
		return true
	}
	return !w.completedDiffersFromCurrent() || w.currentIsDeployed()
}
