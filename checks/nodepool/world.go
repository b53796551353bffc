package nodepool

import "strings"

// World is one complete assignment of the inputs of a decision: what the
// evidence states plus one value for everything that it leaves open. "" means
// absent. Values that differ from everything that is known are fresh symbols;
// decisions compare for equality only, so symbols stand for all such values.
type World struct {
	Generation Generation

	// Full hashes cover the whole payload, and name its Secrets.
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

	// The same without the version.
	Rw       string // current: the operator's RolloutHashWithoutVersion()
	Baseline string // completed: annotation nodePoolCurrentRolloutConfig

	// CompletedKey tells whether the completed annotation is there at all.
	CompletedKey bool
	// Workload tells whether the workload exists.
	Workload bool
	// Janitor tells whether the secret janitor works on this platform.
	Janitor bool
	machines
}

// machines are what generation A's states depend on beside hashes.
type machines struct {
	// None: the platform has no machines, so there is no workload to write.
	None bool
	// Moving: machines are being replaced or updated.
	Moving bool
	// Rewrite: the next pass writes the workload whatever its hash is, because
	// of the machine template or of a reference that is no secret's name.
	Rewrite bool
}

// atTarget reports whether generation A has nothing to write: it compares the
// workload with what is wanted now, whatever has completed.
func (w *World) atTarget() bool {
	if w.None {
		return w.currentCompleted()
	}
	return w.currentDeployed() && !w.Rewrite
}

// fresh makes the symbol of a variable. No hash or version starts with "?".
func fresh(variable string) string { return "?" + variable }

// concrete reports whether a value of a world is a real one.
func concrete(value string) bool { return value != "" && !strings.HasPrefix(value, "?") }

// isOutdated is the operator's isOutdated: does a change that was asked for
// demand new secrets?
func (w *World) isOutdated() bool {
	for _, c := range w.causes() {
		if c.holds {
			return true
		}
	}
	return false
}

// cause is one reason to be outdated; it has no name where there are fewer.
type cause struct {
	name  string
	holds bool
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

// causes lists the comparisons that isOutdated makes, in its order. A pool
// without baseline is being migrated: config differences are absorbed then and
// only the version counts, unless the pool has never completed at all.
func (w *World) causes() [5]cause {
	if !w.dualHash() {
		return [5]cause{{causeHash, !w.currentCompleted()}}
	}

	version := cause{causeVersion, w.versionPending()}
	request := cause{causeRequest, w.requestChanged()}
	newPool := cause{causeNew, w.migrating() && !w.CompletedKey}
	baseline := cause{causeBaseline, w.rolloutConfigChanged()}
	switch {
	case w.Generation == GenerationB && w.migrating():
		return [5]cause{newPool, version}
	case w.Generation == GenerationB:
		return [5]cause{version, baseline, request}
	}

	deployed := cause{causeDeployed, w.Workload && w.deployedVersionDiffers()}
	return [5]cause{deployed, request, newPool, version, baseline}
}
