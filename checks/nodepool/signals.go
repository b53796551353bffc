package nodepool

// This file names the comparisons by which the HyperShift operator decides what to roll out. A World holds
// the compared values.
//
// A value is first wanted, then deployed when its rollout starts, and completed when all nodes have it.
// "" means that nothing is recorded. For an upgrade from 4.18.5 to 4.18.6:
//
//	                  RequestedVersion  DeployedVersion  CompletedVersion
//	after the edit    4.18.6            4.18.5           4.18.5
//	while nodes roll  4.18.6            4.18.6           4.18.5
//	at the end        4.18.6            4.18.6           4.18.6
//
// The hash of the nodes' ignition payload moves through CurrentHash, DeployedHash and CompletedHash likewise.

// operatorHasRolloutHash reports whether the operator keeps a second hash that covers only what users request.
// It tells their edits from the operator's own changes, such as a new HAProxy image. Only the oldest design of the
// operator, generation A, lacks it.
func (w *World) operatorHasRolloutHash() bool { return w.Generation != GenerationA }

// deployedDiffersFromCurrent reports whether a payload other than the current one is deployed.
func (w *World) deployedDiffersFromCurrent() bool {
	return w.DeployedHash != "" && w.DeployedHash != w.CurrentHash
}

// completedDiffersFromCurrent reports whether a payload other than the current one has completed.
func (w *World) completedDiffersFromCurrent() bool {
	return w.CompletedHash != "" && !w.currentIsCompleted()
}

func (w *World) currentIsCompleted() bool { return w.CurrentHash == w.CompletedHash }

func (w *World) currentIsDeployed() bool { return w.CurrentHash == w.DeployedHash }

// deployedDiffersFromCompleted is true from the start of a rollout to a new payload until its end.
func (w *World) deployedDiffersFromCompleted() bool { return w.DeployedHash != w.CompletedHash }

// deployedIsCompleted reports whether a payload is deployed, and has completed.
func (w *World) deployedIsCompleted() bool {
	return w.DeployedHash != "" && !w.deployedDiffersFromCompleted()
}

// versionNotCompleted reports whether the requested release is not the one in status.version.
func (w *World) versionNotCompleted() bool { return w.RequestedVersion != w.CompletedVersion }

// workloadLacksRequestedVersion is also true for a workload that names no release.
func (w *World) workloadLacksRequestedVersion() bool {
	return w.DeployedVersion != w.RequestedVersion
}

// workloadHasOtherVersion reports whether the workload names a release other than the requested one.
func (w *World) workloadHasOtherVersion() bool {
	return w.DeployedVersion != "" && w.workloadLacksRequestedVersion()
}

func (w *World) rolloutInProgress() bool {
	return w.deployedDiffersFromCompleted() || w.versionNotCompleted()
}

// awaitsFirstBaseline reports whether the operator has yet to write the NodePool's baseline annotation, which
// holds the RequestedConfigHash of the last completed rollout.
func (w *World) awaitsFirstBaseline() bool { return w.operatorHasRolloutHash() && w.Baseline == "" }

// configChangedSinceCompletion reports whether the requested configuration differs from the baseline.
func (w *World) configChangedSinceCompletion() bool {
	return w.Baseline != "" && w.RequestedConfigHash != w.Baseline
}

// isUpdating reports whether UpdatingVersion or UpdatingConfig is True.
func (w *World) isUpdating() bool { return w.versionNotCompleted() || w.configChangedSinceCompletion() }

// recordedRequest is the operator's inProgress: the rollout hash for which the last rollout was started.
// The operator annotates both the workload and the NodePool with it. It prefers the
// workload's, because the update of the NodePool can fail after the rollout has started.
func (w *World) recordedRequest() string {
	onWorkload, onNodePool := w.Target, w.InProgress
	if onWorkload != "" {
		return onWorkload
	}
	return onNodePool
}

func (w *World) requestRecorded() bool { return w.recordedRequest() != "" }

// specChangedSinceRolloutStart is the operator's revertPending: the spec no longer gives the recorded rollout hash.
func (w *World) specChangedSinceRolloutStart() bool {
	return w.requestRecorded() && w.RolloutHash != w.recordedRequest()
}

// retiresCompletedSecrets reports whether the operator's cleanupOutdated retires the Secrets of the
// completed payload. It does so while a change that rolls the nodes has yet to complete.
func (w *World) retiresCompletedSecrets(changeIsPending bool) bool {
	if !changeIsPending || w.CompletedHash == "" {
		return false
	}
	if w.awaitsFirstBaseline() {
		return w.deployedDiffersFromCompleted() // They are spared while the workload references them.
	}
	return true
}
