package nodepool

// poolConstraints returns what the objects imply about the hashes and versions that the HyperShift
// operator computes but does not record, strongest first. A World is one guess at those values, and
// each constraint rules out some Worlds.
//
// For example, no object has the current hash: that of the payload which the operator would generate
// now. But if the spec asks for 4.18.6, and the deployed payload is for 4.18.5, the two hashes differ.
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
		source:     "the MachineDeployment or MachineSet has the payload of the last completed rollout, but another release",
		determines: []operatorInput{inputDeployedVersion, inputCompletedVersion}, kind: byDesign,
		allows: func(w *World) bool {
			bothRecorded := w.deployedVersion() != "" && w.completedVersion() != ""
			if w.deployedIsCompleted() && bothRecorded {
				return w.deployedVersion() == w.completedVersion()
			}
			return true
		},
	}
}

// currentPayloadHasRequestedVersion rules out a current hash that belongs to a payload of another
// release, since the release is part of the hash. A payload's release is in its token Secret, and beside
// its hash on the workload and the NodePool.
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
		source:     "the newest payload belongs to a different release",
		determines: []operatorInput{inputCurrentHash, inputRequestedVersion}, kind: byDesign,
		allows: func(w *World) bool {
			switch {
			case w.isOtherRelease(releaseByHash[w.currentHash()]):
				return false
			case w.Generation == GenerationB:
				// This operator can write a new version to the workload and keep the old payload, so the
				// recorded versions prove nothing.
				return true
			case w.currentIsDeployed() && w.isOtherRelease(w.deployedVersion()):
				return false
			}
			return !w.currentIsCompleted() || !w.isOtherRelease(w.completedVersion())
		},
	}
}

// isOtherRelease reports whether version is known and differs from the requested one.
func (w *World) isOtherRelease(version string) bool {
	return version != "" && version != w.requestedVersion()
}

// idleWorkloadHasCurrentTarget concludes that a pool on which nothing is updating still requests what
// its last rollout was started for. The workload records that rollout hash as its target.
func idleWorkloadHasCurrentTarget() constraint {
	return constraint{
		source:     "the deployed and completed hashes are equal, and neither the release nor the rollout baseline has changed",
		determines: []operatorInput{inputRolloutHash, inputWorkloadTarget}, kind: circumstantial,
		allows: func(w *World) bool {
			if w.Baseline == "" || w.Target == "" {
				return true
			}

			idle := w.deployedIsCompleted() && !w.isUpdating()
			return !idle || w.rolloutHash() == w.Target
		},
	}
}
