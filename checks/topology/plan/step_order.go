package plan

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// orderSteps combines the steps of the topology upgrade with the other steps. Raised pins and deletions
// start at once. New pools start at once too, unless the control plane upgrades: then they wait until
// it is stable, and are never created if the upgrade stalls.
func orderSteps(in Input, upgradeSteps []Step, stall *Stall) []Step {
	added := newPoolSteps(in)
	upgradesControlPlane := slices.ContainsFunc(upgradeSteps, func(s Step) bool { return s.Target == ControlPlane })

	out := pinRaiseSteps(in)
	if !upgradesControlPlane {
		out = append(out, added...)
	}
	out = markParallel(appendStep(out, deletionStep(in)))
	if len(upgradeSteps) > 0 && len(out) > 0 {
		upgradeSteps[0].Parallel = true
	}

	out = append(out, upgradeSteps...)
	if upgradesControlPlane && stall == nil {
		added = markParallel(added)
		if len(added) > 0 {
			added[0].Parallel = out[len(out)-1].Target == Workers // the control plane is stable during the last workers' step
		}
		out = append(out, added...)
	}
	return out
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
		return p.Pin, p.Presence == Kept && p.isPinned() && !version.SameText(p.Pin, p.OldPin) && !version.SameText(p.Pin, p.Running)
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
