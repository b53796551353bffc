package nodepool

import "strings"

// World is one set of values for all inputs of the operator's rollout decision: the known ones, and one
// possible value for each unknown one. "" means absent. The decision only compares values for equality,
// so a placeholder stands for any value that differs from all known ones.
type World struct {
	// Generation is the operator's design. A has only the full hashes, B adds the rollout hashes, and
	// C adds Target.
	Generation Generation

	// Full hashes cover the whole ignition payload, and name its Secrets.
	H string // current: the operator's Hash()
	D string // deployed: in the workload's bootstrap.dataSecretName
	C string // completed: annotation nodePoolCurrentConfigVersion

	// Release versions.
	V  string // requested: that of spec.release.image
	DV string // deployed: on the workload
	S  string // completed: status.version

	// Rollout hashes cover only what users request.
	R          string // current: the operator's RolloutHash()
	Target     string // annotation nodePoolTargetRolloutConfig of the workload
	InProgress string // annotation nodePoolInProgressRolloutConfig of the NodePool

	// Rollout hashes without the version.
	Rw       string // current: the operator's RolloutHashWithoutVersion()
	Baseline string // completed: annotation nodePoolCurrentRolloutConfig

	// CompletedKey is true if the annotation of C is present, even if empty.
	CompletedKey bool
	// Workload is true if the pool's MachineDeployment or MachineSet exists.
	Workload bool
	// Janitor is true if the operator's secret cleanup runs on this platform.
	Janitor bool
	machines
}

// machines has the inputs other than hashes on which the states of operator generation A depend.
type machines struct {
	// None is true if the platform has no machines, and so no workload.
	None bool
	// Moving is true while machines are being replaced or updated.
	Moving bool
	// Rewrite is true if the next reconcile writes the workload regardless of its hash, because the
	// machine template changes or the bootstrap reference is not the expected name.
	Rewrite bool
}

// workloadNeedsNoWrite reports whether generation A has nothing to write to the workload.
func (w *World) workloadNeedsNoWrite() bool {
	if w.None {
		return w.currentIsCompleted()
	}
	return w.currentIsDeployed() && !w.Rewrite
}

// deploy does what the operator does to start a rollout: it points the workload to a payload, and
// records which request that payload serves.
func (w *World) deploy(hash string) {
	w.D = hash
	w.DV = w.requestedVersion()
	w.InProgress = w.rolloutHash()
	if w.Generation == GenerationC {
		w.Target = w.rolloutHash()
	}
}

// completeRollout does what the operator does once all nodes have the deployed payload.
func (w *World) completeRollout() {
	w.S = w.requestedVersion()
	w.InProgress = ""
	w.Moving = false
	w.CompletedKey = true
	if w.hasRolloutHash() {
		w.C = w.deployedHash()
		w.Baseline = w.rolloutConfig()
	} else {
		w.C = w.currentHash()
	}
}

// placeholder returns a stand-in for an unknown value. No hash or version starts with "?".
func placeholder(variable string) string { return "?" + variable }

// isKnownValue reports whether value is neither empty nor a placeholder.
func isKnownValue(value string) bool { return value != "" && !strings.HasPrefix(value, "?") }

// isOutdated mirrors the operator's isOutdated. It reports whether a requested change needs new
// Secrets.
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
	causeHash     = "hash"
	causeNew      = "new"
	causeVersion  = "version"
	causeBaseline = "baseline"
	causeRequest  = "request"
	causeDeployed = "deployed"
)

// outdatedChecks returns the comparisons of the operator's isOutdated in order. It runs for every
// World, so it returns an array, which needs no allocation; unused elements are zero.
//
// A pool that an older operator managed has no baseline at first. Configuration changes are then
// ignored and only the version counts, unless the pool has never completed.
func (w *World) outdatedChecks() [5]outdatedCause {
	if !w.hasRolloutHash() {
		return [5]outdatedCause{{causeHash, !w.currentIsCompleted()}}
	}

	version := outdatedCause{causeVersion, w.versionNotCompleted()}
	request := outdatedCause{causeRequest, w.requestChanged()}
	newPool := outdatedCause{causeNew, w.awaitsFirstBaseline() && !w.CompletedKey}
	baseline := outdatedCause{causeBaseline, w.rolloutConfigChanged()}
	switch {
	case w.Generation == GenerationB && w.awaitsFirstBaseline():
		return [5]outdatedCause{newPool, version}
	case w.Generation == GenerationB:
		return [5]outdatedCause{version, baseline, request}
	}

	deployed := outdatedCause{causeDeployed, w.Workload && w.workloadHasOtherVersion()}
	return [5]outdatedCause{deployed, request, newPool, version, baseline}
}
