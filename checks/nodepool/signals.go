package nodepool

// This file names the comparisons by which the HyperShift operator decides what to roll out, using the
// operator's own names where it has any. A World holds the compared values, and "" means absent.

// currentHash is the operator's Hash(): the hash of the ignition payload that it would generate now.
func (w *World) currentHash() string { return w.H }

// deployedHash is the hash of the payload that the workload (MachineDeployment or MachineSet)
// references.
func (w *World) deployedHash() string { return w.D }

// completedHash is the hash of the last payload that reached every node.
func (w *World) completedHash() string { return w.C }

func (w *World) requestedVersion() string { return w.V }
func (w *World) deployedVersion() string  { return w.DV }
func (w *World) completedVersion() string { return w.S }

// rolloutHash is the operator's RolloutHash(): the hash of the release and configuration that users request.
func (w *World) rolloutHash() string { return w.R }

// rolloutConfig is the operator's RolloutHashWithoutVersion().
func (w *World) rolloutConfig() string { return w.Rw }

// hasRolloutHash reports whether the operator keeps a second hash that covers only what users request.
func (w *World) hasRolloutHash() bool { return w.Generation != GenerationA }

// deployedDiffers reports whether a payload other than the current one is deployed.
func (w *World) deployedDiffers() bool {
	return w.deployedHash() != "" && w.deployedHash() != w.currentHash()
}

// completedDiffers reports whether a payload other than the current one has completed.
func (w *World) completedDiffers() bool {
	return w.completedHash() != "" && !w.currentIsCompleted()
}

func (w *World) currentIsCompleted() bool { return w.currentHash() == w.completedHash() }

func (w *World) currentIsDeployed() bool { return w.currentHash() == w.deployedHash() }

// deployedAhead reports whether the deployed payload is not the completed one.
func (w *World) deployedAhead() bool { return w.deployedHash() != w.completedHash() }

// deployedIsCompleted reports whether a payload is deployed, and has completed.
func (w *World) deployedIsCompleted() bool { return w.deployedHash() != "" && !w.deployedAhead() }

// versionNotCompleted reports whether the requested release is not the one in status.version.
func (w *World) versionNotCompleted() bool { return w.requestedVersion() != w.completedVersion() }

// workloadLacksRequestedVersion is also true for a workload that names no release.
func (w *World) workloadLacksRequestedVersion() bool {
	return w.deployedVersion() != w.requestedVersion()
}

// workloadHasOtherVersion reports whether the workload names a release other than the requested one.
func (w *World) workloadHasOtherVersion() bool {
	return w.deployedVersion() != "" && w.workloadLacksRequestedVersion()
}

func (w *World) rolloutInProgress() bool { return w.deployedAhead() || w.versionNotCompleted() }

// awaitsFirstBaseline reports whether the pool has no baseline (the rolloutConfig of its last completion) yet.
func (w *World) awaitsFirstBaseline() bool { return w.hasRolloutHash() && w.Baseline == "" }

// rolloutConfigChanged reports whether the requested configuration differs from the baseline.
func (w *World) rolloutConfigChanged() bool {
	return w.Baseline != "" && w.rolloutConfig() != w.Baseline
}

// isUpdating reports whether UpdatingVersion or UpdatingConfig is True.
func (w *World) isUpdating() bool { return w.versionNotCompleted() || w.rolloutConfigChanged() }

// recordedRequest is the operator's inProgress: the rollout hash for which the last rollout was started.
// Generation C trusts the workload first, so that a lost patch of the pool does not matter.
func (w *World) recordedRequest() string {
	if w.Generation == GenerationC && w.Target != "" {
		return w.Target
	}
	return w.InProgress
}

func (w *World) requestRecorded() bool { return w.recordedRequest() != "" }

// requestChanged is the operator's revertPending: the spec no longer gives the recorded rollout hash.
func (w *World) requestChanged() bool {
	return w.requestRecorded() && w.rolloutHash() != w.recordedRequest()
}

// retiresCompletedSecrets reports whether the operator's cleanupOutdated retires the Secrets of the
// completed payload. Until the pool has a baseline, it spares them while the workload references them.
func (w *World) retiresCompletedSecrets(outdated bool) bool {
	if !outdated || w.completedHash() == "" {
		return false
	}
	return !w.awaitsFirstBaseline() || w.deployedAhead()
}
