package nodepool

import "slices"

// poolConstraints returns what the operator's design, the conditions and the Secrets imply about the
// inputs of its rollout decision that no object shows, strongest first. A World is one guess at all of
// those inputs, and each constraint rules out some Worlds.
//
// A payload is current (World.H) if the operator would generate it now, deployed if the workload (the
// pool's MachineDeployment or MachineSet) references it, and completed once all nodes have it. V, DV
// and S are the requested, deployed and completed version. R and Rw are the current rollout hash, which
// covers only what users request, with and without the version. WT is the workload's rollout hash
// (Target). Operator generation A has no rollout hash; the later generations B and C have one.
func poolConstraints(p *Pool) []constraint {
	out := []constraint{completedPayloadHasCompletedVersion(), currentPayloadHasRequestedVersion(p)}
	out = append(out, updatingVersionConstraints(p)...)
	out = append(out, updatingConfigConstraints(p)...)
	out = append(out, updateNeedsNewPayloadConstraints(p)...)
	out = append(out, updatePendingConstraints(p)...)
	out = append(out, idleWorkloadHasCurrentTarget())
	out = append(out, currentHashConstraints(p)...)
	return append(out, secretConstraints(p)...)
}

// completedPayloadHasCompletedVersion requires that a workload with the completed payload also has the
// completed release.
func completedPayloadHasCompletedVersion() constraint {
	return constraint{
		source: "the MachineDeployment or MachineSet has the payload of the last completed rollout, but another release",
		inputs: []string{"DV", "S"}, kind: byDesign,
		allows: func(w *World) bool {
			bothRecorded := w.DV != "" && w.S != ""
			if w.deployedIsCompleted() && bothRecorded {
				return w.DV == w.S
			}
			return true
		},
	}
}

// currentPayloadHasRequestedVersion rules out a current hash that belongs to a payload of another
// release, since the release is part of the hash. The versions on the workload and the pool show a
// payload's release too, except in operator generation B, which can adopt a payload for the next
// release.
func currentPayloadHasRequestedVersion(p *Pool) constraint {
	releaseByHash := map[string]string{}
	for _, s := range p.Secrets {
		if s.Hash == "" {
			continue
		}
		if v, ok := s.Data("release-version"); ok && versionPattern.Match(v) {
			releaseByHash[s.Hash] = string(v)
		}
	}

	return constraint{
		source: "the newest payload belongs to a different release",
		inputs: []string{"H", "V"}, kind: byDesign,
		allows: func(w *World) bool {
			switch {
			case w.isOtherRelease(releaseByHash[w.currentHash()]):
				return false
			case w.Generation == GenerationB:
				return true
			case w.currentIsDeployed() && w.isOtherRelease(w.DV):
				return false
			}
			return !w.currentIsCompleted() || !w.isOtherRelease(w.S)
		},
	}
}

// isOtherRelease reports whether version is known and differs from the requested one.
func (w *World) isOtherRelease(version string) bool { return version != "" && version != w.V }

// idleWorkloadHasCurrentTarget requires the workload's target to be the current rollout hash if the
// workload has the completed payload and nothing is updating.
func idleWorkloadHasCurrentTarget() constraint {
	return constraint{
		source: "the deployed and completed hashes are equal, and neither the release nor the rollout baseline has changed",
		inputs: []string{"R", "WT"}, kind: circumstantial,
		allows: func(w *World) bool {
			if w.Baseline == "" || w.Target == "" {
				return true
			}

			idle := w.deployedIsCompleted() && !w.isUpdating()
			return !idle || w.R == w.Target
		},
	}
}

// conditionShowsUpdate returns whether a current Updating* condition shows an update. A failed in-place
// upgrade counts, although its status is False. True proves nothing if the condition's target is
// already recorded as completed, because a reconcile writes the conditions first.
func conditionShowsUpdate(p *Pool, typ string) Answer {
	c, ok := p.Current(typ)
	switch {
	case !ok:
		return Unknown
	case c.True() && p.isRecordedAsCompleted(lastWord(c.Message)):
		return Unknown
	case c.True(), c.Reason == InPlaceFailed:
		return Yes
	case c.False():
		return No
	}
	return Unknown
}

func (p *Pool) isRecordedAsCompleted(target string) bool {
	return target != "" && slices.ContainsFunc([]Fact{
		p.Versions.Completed, p.Hashes.RolloutBaseline, p.Hashes.CompletedConfig,
	}, func(f Fact) bool { return f.Is(target) })
}

func updatingVersionConstraints(p *Pool) []constraint {
	c := constraint{inputs: []string{"V", "S"}, kind: fromConditions}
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

// updatingConfigConstraints interprets UpdatingConfig. The condition compares the rollout hash without
// version with the baseline (its value at the last completion). Generation A compares the full hash
// without version instead. That hash omits the global configuration, so False proves nothing there.
func updatingConfigConstraints(p *Pool) []constraint {
	c := constraint{inputs: []string{"Rw", "H"}, kind: fromConditions}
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

func conditionsShowAnyUpdate(p *Pool) bool {
	return conditionShowsUpdate(p, UpdatingConfig) == Yes || conditionsShowVersionUpdate(p)
}

func conditionsRuleOutUpdate(p *Pool) bool {
	return conditionShowsUpdate(p, UpdatingConfig) == No && conditionShowsUpdate(p, UpdatingVersion) == No
}

// conditionsShowVersionUpdate reports whether UpdatingVersion shows an update. If the input lacks that
// condition, a requested release that differs from the completed one counts, once the operator has seen
// the spec. Equal releases do not rule out an upgrade: the other conditions may be from the reconcile
// that completed it.
func conditionsShowVersionUpdate(p *Pool) bool {
	if _, present := p.Conditions.Get(UpdatingVersion); present {
		return conditionShowsUpdate(p, UpdatingVersion) == Yes
	}
	if _, seen := p.Current(UpdatingConfig); !seen || p.assumption(KeyVersion).Known {
		return false
	}

	requested := requestedVersion(p)
	completed := p.completedVersion()
	if !requested.Set() || !completed.Set() {
		return false
	}
	return requested.Value != completed.Value
}

// updateNeedsNewPayloadConstraints concludes that if an update runs while the completed payload is
// deployed, the current payload is a different one. The one exception cannot be detected: a change that
// became part of the pool's first baseline and was then reverted.
func updateNeedsNewPayloadConstraints(p *Pool) []constraint {
	if !conditionsShowAnyUpdate(p) {
		return nil
	}
	return []constraint{{
		source: "an update was requested while the pool still uses the payload of the last completed rollout",
		inputs: []string{"H"}, kind: fromConditions,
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
			source: "condition ConfigUpdatePending is True", inputs: []string{"H", "V", "Rw"}, kind: fromConditions, allows: fitsUpdatePending,
		}}
	}

	if !c.False() || !conditionsRuleOutUpdate(p) {
		return nil
	}

	return []constraint{{
		source: "nothing is updating and condition ConfigUpdatePending is False",
		inputs: []string{"H"}, kind: fromConditions, allows: fitsNoUpdatePending,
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
