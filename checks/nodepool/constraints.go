package nodepool

// poolConstraints returns what a NodePool's objects imply about the values that the HyperShift operator
// computes but does not record, strongest first. During an upgrade, the objects may show:
//
//	ignition payload                             hash     release
//	completed: it last reached all nodes         aaaa     4.18.5
//	deployed: the MachineDeployment has it       aaaa     4.18.5
//	current: the operator would generate it now  unknown  4.18.6, as the spec requests
//
// A World fills in each unknown value with a guess, and a constraint rejects the guesses that cannot be
// right. Here the current hash cannot be aaaa, because that is a payload of another release.
func poolConstraints(p *Pool) []constraint {
	out := []constraint{completedPayloadHasCompletedVersion(), currentPayloadHasRequestedVersion(p)}
	out = append(out, updatingVersionConstraints(p)...)
	out = append(out, updatingConfigConstraints(p)...)
	out = append(out, updateNeedsNewPayloadConstraints(p)...)
	out = append(out, updatePendingConstraints(p)...)
	out = append(out, idleWorkloadHasCurrentTarget())
	out = append(out, currentHashConstraints(p)...)
	out = append(out, completedDriftConstraints(p)...)
	return append(out, secretConstraints(p)...)
}

// completedPayloadHasCompletedVersion requires that a workload with the completed payload also has the
// completed release.
func completedPayloadHasCompletedVersion() constraint {
	return constraint{
		observation: "the MachineDeployment or MachineSet has the payload of the last completed rollout, but another release",
		citedFor:    []operatorInput{inputDeployedVersion, inputCompletedVersion}, kind: operatorInvariant,
		allows: func(w *World) bool {
			bothRecorded := w.DeployedVersion != "" && w.CompletedVersion != ""
			if w.deployedIsCompleted() && bothRecorded {
				return w.DeployedVersion == w.CompletedVersion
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
		observation: "the newest payload belongs to a different release",
		citedFor:    []operatorInput{inputCurrentHash, inputRequestedVersion}, kind: operatorInvariant,
		allows: func(w *World) bool {
			return !w.isOtherRelease(releaseByHash[w.CurrentHash]) && !currentHashIsRecordedWithOtherRelease(w)
		},
	}
}

func currentHashIsRecordedWithOtherRelease(w *World) bool {
	onWorkload := w.currentIsDeployed() && w.isOtherRelease(w.DeployedVersion)
	onNodePool := w.currentIsCompleted() && w.isOtherRelease(w.CompletedVersion)
	return onWorkload || onNodePool
}

// isOtherRelease reports whether version is known and differs from the requested one.
func (w *World) isOtherRelease(version string) bool {
	return version != "" && version != w.RequestedVersion
}

// idleWorkloadHasCurrentTarget infers the rollout hash, which newer operators compute from the release
// and configuration that the user requests. When they start a rollout, they copy it to the
// MachineDeployment (Target). If nothing is updating, the user still requests the same, so the two are equal.
func idleWorkloadHasCurrentTarget() constraint {
	return constraint{
		observation: "the deployed and completed hashes are equal, and neither the release nor the rollout baseline has changed",
		citedFor:    []operatorInput{inputRolloutHash, inputWorkloadTarget}, kind: heuristic,
		allows: func(w *World) bool {
			if w.Baseline == "" || w.Target == "" { // A hash is not recorded.
				return true
			}

			idle := w.deployedIsCompleted() && !w.isUpdating()
			return !idle || w.RolloutHash == w.Target
		},
	}
}
