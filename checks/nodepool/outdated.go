package nodepool

// isOutdated mirrors the HyperShift operator's isOutdated. It reports whether a NodePool needs new Secrets,
// because a requested change has not reached all nodes.
func (w *World) isOutdated() bool {
	for _, c := range w.outdatedChecks() {
		if c.applies {
			return true
		}
	}
	return false
}

// outdatedCause is one reason for which a pool can be outdated.
type outdatedCause struct {
	name    string
	applies bool
}

// The names of the causes.
const (
	causeHash     = "hash"     // the ignition payload is not that of the last completed rollout
	causeNew      = "new"      // no rollout has ever completed
	causeVersion  = "version"  // the requested release is not status.version
	causeBaseline = "baseline" // the requested configuration is not that of the last completed rollout
	causeRequest  = "request"  // the spec is no longer the one for which the last rollout was started
	causeDeployed = "deployed" // the MachineDeployment has another release than the requested one
)

// outdatedChecks returns the comparisons of the operator's isOutdated in order. It runs for every
// World, so it returns an array, which needs no allocation; unused elements are zero.
//
// A pool that an older operator managed has no baseline at first. Configuration changes are then
// ignored and only the version counts, unless the pool has never completed.
func (w *World) outdatedChecks() [5]outdatedCause {
	if !w.operatorHasRolloutHash() {
		return [5]outdatedCause{{causeHash, !w.currentIsCompleted()}}
	}

	version := outdatedCause{causeVersion, w.versionNotCompleted()}
	request := outdatedCause{causeRequest, w.specChangedSinceRolloutStart()}
	newPool := outdatedCause{causeNew, w.awaitsFirstBaseline() && !w.CompletedKey}
	baseline := outdatedCause{causeBaseline, w.configChangedSinceCompletion()}
	deployed := outdatedCause{causeDeployed, w.Workload && w.workloadHasOtherVersion()}
	return [5]outdatedCause{deployed, request, newPool, version, baseline}
}
