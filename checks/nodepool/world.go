package nodepool

import "strings"

// World has one value for each input of the HyperShift operator's decision whether a NodePool rolls. The
// objects do not show all inputs, so the others are guessed, and a pool has one World for each guess.
//
// An edit of spec.config changes the hash of the nodes' ignition payload from aaaa to bbbb:
//
//	                       CurrentHash  DeployedHash  CompletedHash
//	after the edit         bbbb         aaaa          aaaa
//	after deploy           bbbb         bbbb          aaaa
//	after completeRollout  bbbb         bbbb          bbbb
//
// The workload is the MachineDeployment or MachineSet that the operator creates for the pool.
// "" means absent.
type World struct {
	// Generation is the operator's design. A rolls nodes whenever the full hash changes, and C only if the
	// rollout hash does.
	Generation Generation

	// Full hashes cover the whole ignition payload, and name its Secrets.
	CurrentHash   string // the operator's Hash()
	DeployedHash  string // in the workload's bootstrap.dataSecretName
	CompletedHash string // annotation nodePoolCurrentConfigVersion

	// Release versions.
	RequestedVersion string // that of spec.release.image
	DeployedVersion  string // on the workload
	CompletedVersion string // status.version

	// Rollout hashes cover only what users request.
	RolloutHash string // the operator's RolloutHash()
	Target      string // annotation nodePoolTargetRolloutConfig of the workload
	InProgress  string // annotation nodePoolInProgressRolloutConfig of the NodePool

	// Rollout hashes without the version.
	RequestedConfigHash string // the operator's RolloutHashWithoutVersion()
	Baseline            string // completed: annotation nodePoolCurrentRolloutConfig

	// CompletedKey is true if the annotation of CompletedHash is present, even if empty.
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
	w.set(inputDeployedVersion, w.RequestedVersion)
	w.InProgress = w.RolloutHash
	if w.operatorHasRolloutHash() {
		w.Target = w.RolloutHash
	}
}

// completeRollout does what the operator does once all nodes have the deployed payload.
func (w *World) completeRollout() {
	w.set(inputCompletedVersion, w.RequestedVersion)
	w.InProgress = ""
	w.Moving = false
	w.CompletedKey = true
	if w.operatorHasRolloutHash() {
		w.set(inputCompletedHash, w.DeployedHash)
		w.Baseline = w.RequestedConfigHash
	} else {
		w.set(inputCompletedHash, w.CurrentHash)
	}
}

// placeholder returns a stand-in for any value other than the known ones, which is enough because the
// operator only tests for equality. No hash or version starts with "?".
func placeholder(variable string) string { return "?" + variable }

// isKnownValue reports whether value is neither empty nor a placeholder.
func isKnownValue(value string) bool { return value != "" && !strings.HasPrefix(value, "?") }
