package nodepool

// The HyperShift operator sets each of three NodePool conditions by comparing two values, of which it
// records only one. So a condition's status rules out some Worlds, which are guesses at the other value:
//
//	UpdatingVersion      the requested version is not status.version
//	UpdatingConfig       the requested configuration is not that of the last completed rollout
//	ConfigUpdatePending  nothing is updating, but the operator would now generate another payload

func updatingVersionConstraints(p *Pool) []constraint {
	c := constraint{determines: []operatorInput{inputRequestedVersion, inputCompletedVersion}, kind: fromConditions}
	switch conditionShowsUpdate(p, UpdatingVersion) {
	case Yes:
		c.source = "condition UpdatingVersion is True"
		c.allows = (*World).versionNotCompleted
	case No:
		c.source = "condition UpdatingVersion is False"
		c.allows = func(w *World) bool { return !w.versionNotCompleted() }
	default:
		return nil
	}
	return []constraint{c}
}

// updatingConfigConstraints interprets UpdatingConfig. Newer operators compare a rollout hash, which
// covers only what users request, with its baseline from the last completion. Older ones compare a hash
// that omits the HostedCluster's global configuration, so their payload can change while it stays False.
func updatingConfigConstraints(p *Pool) []constraint {
	c := constraint{determines: []operatorInput{inputRolloutConfig, inputCurrentHash}, kind: fromConditions}
	switch conditionShowsUpdate(p, UpdatingConfig) {
	case Yes:
		c.source = "condition UpdatingConfig is True"
		c.allows = func(w *World) bool {
			if !w.hasRolloutHash() {
				return !w.currentIsCompleted()
			}
			return w.awaitsFirstBaseline() || w.rolloutConfigChanged()
		}
	case No:
		c.source = "condition UpdatingConfig is False"
		c.allows = func(w *World) bool {
			return !w.hasRolloutHash() || !w.rolloutConfigChanged()
		}
	default:
		return nil
	}
	return []constraint{c}
}

// updateNeedsNewPayloadConstraints concludes that if an update runs while the completed payload is
// deployed, the current payload is a different one. The one exception cannot be detected: a change that
// became part of the pool's first baseline and was then reverted.
func updateNeedsNewPayloadConstraints(p *Pool) []constraint {
	if !conditionsShowAnyUpdate(p) {
		return nil
	}
	return []constraint{{
		source:     "an update was requested while the pool still uses the payload of the last completed rollout",
		determines: []operatorInput{inputCurrentHash}, kind: fromConditions,
		allows: func(w *World) bool { return !w.deployedIsCompleted() || w.deployedDiffers() },
	}}
}

// updatePendingConstraints interprets ConfigUpdatePending. Only operators with a rollout hash write it,
// and it is True only while nothing updates. Generation B compares the current hash with the completed
// one. Generation C's code is not public and may use the deployed one, so only conclusions that are valid
// for both are drawn.
func updatePendingConstraints(p *Pool) []constraint {
	c, ok := p.Current(configUpdatePending)
	if !ok {
		return nil
	}
	if c.True() {
		return []constraint{{
			source:     "condition ConfigUpdatePending is True",
			determines: []operatorInput{inputCurrentHash, inputRequestedVersion, inputRolloutConfig}, kind: fromConditions, allows: fitsUpdatePending,
		}}
	}

	if !c.False() || !conditionsRuleOutUpdate(p) {
		return nil
	}

	return []constraint{{
		source:     "nothing is updating and condition ConfigUpdatePending is False",
		determines: []operatorInput{inputCurrentHash}, kind: fromConditions, allows: fitsNoUpdatePending,
	}}
}

func fitsUpdatePending(w *World) bool {
	if !w.hasRolloutHash() {
		return true
	}

	currentPayloadDiffers := w.deployedDiffers() || !w.currentIsCompleted()
	return currentPayloadDiffers && !w.isUpdating()
}

func fitsNoUpdatePending(w *World) bool {
	if !w.hasRolloutHash() {
		return true
	}
	return !w.completedDiffers() || w.currentIsDeployed()
}
