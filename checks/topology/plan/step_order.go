package plan

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// orderSteps puts all steps of a change in the order in which the topology controller takes them.
// upgradeSteps are those for the topology version. Deletions, and pools whose pinned version changes,
// start at once beside them. So do new pools, unless the control plane upgrades: then they wait until it
// is stable. Step.Parallel means that a step runs at the same time as the one before it.
func orderSteps(in Input, upgradeSteps []Step, stall *Stall) []Step {
	pinRaises := pinRaiseSteps(in)
	creations := newPoolSteps(in)
	deletions := appendUnlessEmpty(nil, deletionStep(in))
	upgradesControlPlane := slices.ContainsFunc(upgradeSteps, func(s Step) bool { return s.Target == ControlPlane })
	if !upgradesControlPlane {
		return startTogether(slices.Concat(pinRaises, creations, deletions), upgradeSteps)
	}

	steps := startTogether(slices.Concat(pinRaises, deletions), upgradeSteps)
	if stall != nil || len(creations) == 0 {
		return steps // a stalled upgrade never gets to the new pools
	}
	creations = markParallel(creations)
	// If the upgrade ends with the workers, the control plane is already stable during that step.
	creations[0].Parallel = steps[len(steps)-1].Target == Workers
	return append(steps, creations...)
}

// startTogether joins two lists so that all immediate steps run beside the first upgrade step.
func startTogether(immediate, upgradeSteps []Step) []Step {
	if len(immediate) > 0 && len(upgradeSteps) > 0 {
		upgradeSteps[0].Parallel = true
	}
	return append(markParallel(immediate), upgradeSteps...)
}

// markParallel marks all steps but the first to run at the same time as the step before them.
func markParallel(steps []Step) []Step {
	for i := range steps {
		steps[i].Parallel = i > 0
	}
	return steps
}

// pinRaiseSteps upgrades the pools whose pin (their own version) changes. They all roll at once,
// because upgrade-concurrency applies only to unpinned pools.
func pinRaiseSteps(in Input) []Step {
	return stepsByVersion(in.Pools, func(p *Pool) (version.Version, bool) {
		hasNewPin := p.Presence == Kept && p.isPinned() && !version.SameText(p.Pin, p.OldPin)
		return p.Pin, hasNewPin && !version.SameText(p.Pin, p.Running)
	})
}

func newPoolSteps(in Input) []Step {
	steps := stepsByVersion(in.Pools, func(p *Pool) (version.Version, bool) {
		if p.isPinned() {
			return p.Pin, in.Create || p.Presence == Added
		}
		return in.To, in.Create || p.Presence == Added
	})
	for i := range steps {
		steps[i].Create = true
	}
	return steps
}

func deletionStep(in Input) Step {
	return poolStep(Delete, "", in.Pools, allAtOnce, func(p *Pool) bool { return p.Presence == Removed })
}

// newClusterSteps creates the control plane, then all pools.
func newClusterSteps(in Input) []Step {
	first := Step{Target: ControlPlane, To: in.To.String(), Create: true}
	return append([]Step{first}, markParallel(newPoolSteps(in))...)
}

// stepsByVersion returns one step for each version, the lowest first. versionOf returns a pool's
// version, and whether to include the pool.
func stepsByVersion(pools []Pool, versionOf func(*Pool) (version.Version, bool)) []Step {
	hasVersion := func(v version.Version) func(*Pool) bool {
		return func(p *Pool) bool {
			poolVersion, included := versionOf(p)
			return included && version.SameText(v, poolVersion)
		}
	}

	var versions []version.Version
	for i := range pools {
		v, included := versionOf(&pools[i])
		if included && !slices.ContainsFunc(versions, func(seen version.Version) bool { return version.SameText(seen, v) }) {
			versions = append(versions, v)
		}
	}

	slices.SortFunc(versions, func(a, b version.Version) int {
		order := version.Compare(a, b, version.BuildTags)
		if order == version.Unordered {
			order = version.Equal
		}
		return cmp.Or(int(order), cmp.Compare(a.String(), b.String()))
	})
	return lists.Map(versions, func(v version.Version) Step { return poolStep(Workers, v.String(), pools, allAtOnce, hasVersion(v)) })
}
