package plan

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Plan is the sequence of upgrades that a change of a Cluster's topology causes. A worker pool follows
// spec.topology.version unless it is held: pinned to a version of its own, or deferred by an annotation.
type Plan struct {
	Steps []Step
	// Held names the pools that a pin or an annotation keeps from a new
	// topology version.
	Held []string
	// Stall is set if the steps end before the topology version is reached.
	Stall *Stall
	// Headroom is how many more minors the control plane may go up before a pinned pool is too far
	// behind it. It is negative if one already is, and nil without pins.
	Headroom *int
}

// Compute plans a change. An error wraps ErrUnplannable or ErrUndecided; Held and Headroom are filled
// in even then.
func Compute(in Input) (Plan, error) {
	in.Concurrency = max(in.Concurrency, 1)
	out := Plan{Held: heldPools(in), Headroom: leastHeadroom(in)}
	if in.Create {
		out.Steps = newClusterSteps(in)
		return out, nil
	}
	upgradeSteps, stall, err := topologyUpgradeSteps(in)
	if err != nil {
		return out, err
	}
	out.Stall = stall
	out.Steps = orderSteps(in, upgradeSteps, stall)
	return out, nil
}

// Bumps reports whether the topology version changes.
func (in Input) Bumps() bool { return !in.Create && !version.SameNormalForm(in.From, in.To) }

// noLongerHeldPools lists the pools from which the change removes the defer annotation or the pin that
// kept them behind the topology version.
func noLongerHeldPools(in Input) []Pool {
	return lists.Filter(in.Pools, func(p Pool) bool {
		hadAnnotation := p.WasBack
		wasPinnedBehind := p.wasPinned() && !version.SameNormalForm(p.OldPin, in.To)
		return p.followsTopology() && !p.isDeferred() && (hadAnnotation || wasPinnedBehind)
	})
}

// topologyUpgradeSteps plans the upgrade of the control plane and the unpinned pools. If the topology
// version stays, only pools that are no longer held catch up, or the chained upgrade
// that they were blocking continues.
func topologyUpgradeSteps(in Input) ([]Step, *Stall, error) {
	released := noLongerHeldPools(in)
	resumesStalledUpgrade := len(released) > 0 && !version.SameNormalForm(in.ControlPlane, in.To)
	switch {
	case in.Bumps(), resumesStalledUpgrade:
		return chainedUpgradeSteps(in)
	case len(released) > 0:
		step, stall := workerUpgradeStep(in, released, in.To)
		return appendUnlessEmpty(nil, step), stall, nil
	}
	return nil, nil, nil
}

// chainedUpgradeSteps simulates the topology controller, which plans again after each step. The control
// plane rises one minor at a time, and the workers follow when they are three minors behind, and at the end:
//
//	from v1.30 to v1.34:  control plane v1.31, v1.32, v1.33; workers v1.33; control plane v1.34; workers v1.34
//
// in.ControlPlane and in.Pools hold the simulated state.
func chainedUpgradeSteps(in Input) ([]Step, *Stall, error) {
	var out []Step
	if isControlPlaneUpgrading(in) {
		out = append(out, controlPlaneStep(in.ControlPlane))
	}
	lowest := lowestUnpinnedVersion(in)
	for {
		next, nextVersion, err := nextMove(in, lowest)
		if err != nil {
			return nil, nil, err
		}
		switch next {
		case upgradeWorkers:
			step, stall := workerUpgradeStep(in, in.Pools, in.ControlPlane)
			out = appendUnlessEmpty(out, step)
			if stall != nil {
				return out, stall, nil
			}
			in.Pools = withPoolsUpgraded(in.Pools, in.ControlPlane)
			lowest = lowestUnpinnedVersion(in)
			if stall := stallByDeferredPools(in); stall != nil {
				return out, stall, nil
			}
		case upgradeControlPlane:
			in.ControlPlane = nextVersion
			out = append(out, controlPlaneStep(nextVersion))
		case finish:
			return out, nil, nil
		}
	}
}

// move is what the topology controller does next.
type move int

const (
	finish move = iota
	upgradeControlPlane
	upgradeWorkers // to the control plane's current version
)

// nextMove returns the next move and, for upgradeControlPlane, its version.
func nextMove(in Input, lowestWorker version.Version) (move, version.Version, error) {
	controlPlaneVersions, err := controlPlaneSteps(in)
	if err != nil {
		return finish, version.Version{}, err
	}
	workerVersions, err := workerSteps(in, controlPlaneVersions, lowestWorker)
	if err != nil {
		return finish, version.Version{}, err
	}
	workersDue := len(workerVersions) > 0 && version.SameNormalForm(workerVersions[0], in.ControlPlane)
	switch {
	case workersDue && hasPoolsToWaitFor(in):
		return upgradeWorkers, version.Version{}, nil
	case len(controlPlaneVersions) > 0:
		return upgradeControlPlane, controlPlaneVersions[0], nil
	}
	return finish, version.Version{}, nil
}

// hasPoolsToWaitFor reports whether an unpinned pool is behind the control plane. At the final version,
// deferred pools do not count, since no control plane upgrade is left for them to block.
func hasPoolsToWaitFor(in Input) bool {
	atFinalVersion := version.SameNormalForm(in.ControlPlane, in.To)
	return slices.ContainsFunc(in.Pools, func(p Pool) bool {
		if atFinalVersion && p.isDeferred() {
			return false
		}
		return p.followsTopology() && !version.SameNormalForm(p.Running, in.ControlPlane)
	})
}

func controlPlaneStep(to version.Version) Step { return Step{Target: ControlPlane, To: to.String()} }

// isControlPlaneUpgrading reports whether the control plane has members below its version.
func isControlPlaneUpgrading(in Input) bool {
	if in.Lowest.IsZero() {
		return false
	}
	order := version.Compare(in.ControlPlane, in.Lowest, version.BuildTags)
	differsOnlyInBuildTag := order == version.Unordered
	return order == version.Greater || differsOnlyInBuildTag
}

// workerUpgradeStep returns the step that upgrades the unpinned pools to a version, and a Stall if
// manually replaced pools block others.
func workerUpgradeStep(in Input, pools []Pool, to version.Version) (Step, *Stall) {
	upgrading := lists.Filter(pools, func(p Pool) bool {
		return p.followsTopology() && !p.isDeferred() && !version.SameNormalForm(p.Running, to)
	})
	upgrading, stall := stallByManualPools(in, upgrading)
	includeAll := func(*Pool) bool { return true }
	return poolStep(Workers, to.String(), upgrading, in.Concurrency, includeAll), stall
}

// withPoolsUpgraded returns a copy of pools in which those that are neither pinned nor deferred run the
// given version.
func withPoolsUpgraded(pools []Pool, at version.Version) []Pool {
	out := slices.Clone(pools)
	for i := range out {
		if out[i].followsTopology() && !out[i].isDeferred() {
			out[i].Running = at
		}
	}
	return out
}

// appendUnlessEmpty leaves out a step without pools.
func appendUnlessEmpty(steps []Step, s Step) []Step {
	if len(s.MachineDeployments) == 0 && len(s.MachinePools) == 0 {
		return steps
	}
	return append(steps, s)
}
