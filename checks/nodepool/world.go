package nodepool

import "strings"

// World has one value for each input of the HyperShift operator's decision whether a NodePool rolls. The
// objects do not show all inputs, so the others are guessed, and a pool has one World for each guess.
//
// An edit of spec.config changes the hash of the nodes' ignition payload from aaaa to bbbb:
//
//	                       H (current)  D (deployed)  C (completed)
//	after the edit         bbbb         aaaa          aaaa
//	after deploy           bbbb         bbbb          aaaa
//	after completeRollout  bbbb         bbbb          bbbb
//
// The workload is the MachineDeployment or MachineSet that the operator creates for the pool.
// "" means absent. The short field names are released API, so the code uses accessors such as currentHash.
type World struct {
	// Generation is the operator's design. The oldest, A, rolls nodes whenever the full hash changes. B rolls
	// them only if the rollout hash does. C also records that hash on the workload, as Target.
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
	if w.None { // The platform has no machines.
		return w.currentIsCompleted()
	}
	return w.currentIsDeployed() && !w.Rewrite
}

// deploy does what the operator does to start a rollout: it points the workload to a payload, and
// records which request that payload serves.
func (w *World) deploy(hash string) {
	w.set(inputDeployedHash, hash)
	w.set(inputDeployedVersion, w.requestedVersion())
	w.InProgress = w.rolloutHash()
	if w.Generation == GenerationC {
		w.Target = w.rolloutHash()
	}
}

// completeRollout does what the operator does once all nodes have the deployed payload.
func (w *World) completeRollout() {
	w.set(inputCompletedVersion, w.requestedVersion())
	w.InProgress = ""
	w.Moving = false
	w.CompletedKey = true
	if w.operatorHasRolloutHash() {
		w.set(inputCompletedHash, w.deployedHash())
		w.Baseline = w.requestedConfigHash()
	} else {
		w.set(inputCompletedHash, w.currentHash())
	}
}

// placeholder returns a stand-in for any value other than the known ones, which is enough because the
// operator only tests for equality. No hash or version starts with "?".
func placeholder(variable string) string { return "?" + variable }

// isKnownValue reports whether value is neither empty nor a placeholder.
func isKnownValue(value string) bool { return value != "" && !strings.HasPrefix(value, "?") }
