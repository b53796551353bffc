package nodepool

// These are the comparisons by which the operator decides, under its own names where it has any.

// currentHash is the operator's Hash(): that of the payload which it would make now.
func (w *World) currentHash() string { return w.H }

// deployedHash ends the name of the user data that the workload references.
func (w *World) deployedHash() string { return w.D }

// completedHash is that of the last rollout which reached every node.
func (w *World) completedHash() string { return w.C }

// dualHash reports whether the operator has a rollout hash beside the full one.
func (w *World) dualHash() bool { return w.Generation != GenerationA }

// deployedDiffers reports whether a payload other than the current one is deployed.
func (w *World) deployedDiffers() bool {
	return w.deployedHash() != "" && w.deployedHash() != w.currentHash()
}

// completedDiffers reports whether a payload other than the current one has completed.
func (w *World) completedDiffers() bool {
	return w.completedHash() != "" && !w.currentCompleted()
}

func (w *World) currentCompleted() bool { return w.currentHash() == w.completedHash() }

func (w *World) currentDeployed() bool { return w.currentHash() == w.deployedHash() }

// deployedAhead reports whether the workload has left the completed payload.
func (w *World) deployedAhead() bool { return w.deployedHash() != w.completedHash() }

// deployedCompleted reports whether a payload is deployed, and has completed.
func (w *World) deployedCompleted() bool { return w.deployedHash() != "" && !w.deployedAhead() }

// versionPending reports whether the requested release is not the one in status.version.
func (w *World) versionPending() bool { return w.V != w.S }

// versionChanged reports whether the workload lacks the requested release.
func (w *World) versionChanged() bool { return w.DV != w.V }

// deployedVersionDiffers is versionChanged for a workload that names a release.
func (w *World) deployedVersionDiffers() bool { return w.DV != "" && w.versionChanged() }

func (w *World) rolloutInProgress() bool { return w.deployedAhead() || w.versionPending() }

// migrating reports whether an operator with a rollout hash has yet to record the pool's baseline.
func (w *World) migrating() bool { return w.dualHash() && w.Baseline == "" }

// rolloutConfigChanged reports whether the requested configuration has left the baseline.
func (w *World) rolloutConfigChanged() bool { return w.Baseline != "" && w.Rw != w.Baseline }

// updating reports whether UpdatingVersion or UpdatingConfig is True.
func (w *World) updating() bool { return w.versionPending() || w.rolloutConfigChanged() }

// request is the operator's inProgress: the rollout hash for which the last rollout was started.
// Generation C trusts the workload first, so that a lost patch of the pool does not matter.
func (w *World) request() string {
	if w.Generation == GenerationC && w.Target != "" {
		return w.Target
	}
	return w.InProgress
}

func (w *World) requestRecorded() bool { return w.request() != "" }

// requestChanged is the operator's revertPending: the spec no longer gives the recorded rollout hash.
func (w *World) requestChanged() bool { return w.requestRecorded() && w.R != w.request() }

// cleanupOutdated reports whether a reconcile retires the Secrets of the completed payload. During
// migration it spares them while the workload references them.
func (w *World) cleanupOutdated(outdated bool) bool {
	if !outdated || w.completedHash() == "" {
		return false
	}
	return !w.migrating() || w.deployedAhead()
}
