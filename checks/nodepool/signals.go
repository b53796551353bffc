package nodepool

// This file names the comparisons by which the HyperShift operator decides what to roll out. A World holds
// the compared values. Its one-letter fields are released API, so they get readable accessors here.
//
// A value is first wanted, then deployed when its rollout starts, and completed when all nodes have it.
// "" means that nothing is recorded. For an upgrade from 4.18.5 to 4.18.6:
//
//	                  requestedVersion  deployedVersion  completedVersion
//	after the edit    4.18.6            4.18.5           4.18.5
//	while nodes roll  4.18.6            4.18.6           4.18.5
//	at the end        4.18.6            4.18.6           4.18.6
//
// The hash of the nodes' ignition payload moves through currentHash, deployedHash and completedHash likewise.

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

// requestedConfigHash is the operator's RolloutHashWithoutVersion(): the hash of that configuration alone.
func (w *World) requestedConfigHash() string { return w.Rw }

// operatorHasRolloutHash reports whether the operator keeps a second hash that covers only what users request.
// It tells their edits from the operator's own changes, such as a new HAProxy image. Only the oldest design of the
// operator, generation A, lacks it.
func (w *World) operatorHasRolloutHash() bool { return w.Generation != GenerationA }

// deployedDiffersFromCurrent reports whether a payload other than the current one is deployed.
func (w *World) deployedDiffersFromCurrent() bool {
	return w.deployedHash() != "" && w.deployedHash() != w.currentHash()
}

// completedDiffersFromCurrent reports whether a payload other than the current one has completed.
func (w *World) completedDiffersFromCurrent() bool {
	return w.completedHash() != "" && !w.currentIsCompleted()
}

func (w *World) currentIsCompleted() bool { return w.currentHash() == w.completedHash() }

func (w *World) currentIsDeployed() bool { return w.currentHash() == w.deployedHash() }

// deployedDiffersFromCompleted is true from the start of a rollout to a new payload until its end.
func (w *World) deployedDiffersFromCompleted() bool { return w.deployedHash() != w.completedHash() }

// deployedIsCompleted reports whether a payload is deployed, and has completed.
func (w *World) deployedIsCompleted() bool {
	return w.deployedHash() != "" && !w.deployedDiffersFromCompleted()
}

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

func (w *World) rolloutInProgress() bool {
	return w.deployedDiffersFromCompleted() || w.versionNotCompleted()
}

// awaitsFirstBaseline reports whether the operator has yet to write the NodePool's baseline annotation, which
// holds the requestedConfigHash of the last completed rollout.
func (w *World) awaitsFirstBaseline() bool { return w.operatorHasRolloutHash() && w.Baseline == "" }

// configChangedSinceCompletion reports whether the requested configuration differs from the baseline.
func (w *World) configChangedSinceCompletion() bool {
	return w.Baseline != "" && w.requestedConfigHash() != w.Baseline
}

// isUpdating reports whether UpdatingVersion or UpdatingConfig is True.
func (w *World) isUpdating() bool { return w.versionNotCompleted() || w.configChangedSinceCompletion() }

// recordedRequest is the operator's inProgress: the rollout hash for which the last rollout was started.
// The newest design, generation C, annotates both the workload and the NodePool with it. It prefers the
// workload's, because the update of the NodePool can fail after the rollout has started.
func (w *World) recordedRequest() string {
	onWorkload, onNodePool := w.Target, w.InProgress
	if w.Generation == GenerationC && onWorkload != "" {
		return onWorkload
	}
	return onNodePool
}

func (w *World) requestRecorded() bool { return w.recordedRequest() != "" }

// specChangedSinceRolloutStart is the operator's revertPending: the spec no longer gives the recorded rollout hash.
func (w *World) specChangedSinceRolloutStart() bool {
	return w.requestRecorded() && w.rolloutHash() != w.recordedRequest()
}

// retiresCompletedSecrets reports whether the operator's cleanupOutdated retires the Secrets of the
// completed payload. It does so while a change that rolls the nodes has yet to complete.
func (w *World) retiresCompletedSecrets(changeIsPending bool) bool {
	if !changeIsPending || w.completedHash() == "" {
		return false
	}
	if w.awaitsFirstBaseline() {
		return w.deployedDiffersFromCompleted() // They are spared while the workload references them.
	}
	return true
}
