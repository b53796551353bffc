package plan

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// assemble puts what starts at once before the chain: raised pins, deletions and,
// when the control plane stays, new pools. Otherwise new pools wait until the
// control plane is stable, and do not come at all while the chain is stalled.
func assemble(in Input, chain []Step, stall *Stall) []Step {
	added := creations(in)
	moves := slices.ContainsFunc(chain, func(s Step) bool { return s.Target == ControlPlane })
	out := raises(in)
	if !moves {
		out = append(out, added...)
	}
	out = sideBySide(appendStep(out, deletions(in)))
	if len(chain) > 0 && len(out) > 0 {
		chain[0].Parallel = true
	}
	out = append(out, chain...)
	if moves && stall == nil {
		added = sideBySide(added)
		if len(added) > 0 {
			added[0].Parallel = out[len(out)-1].Target == Workers
		}
		out = append(out, added...)
	}
	return out
}

// sideBySide marks all steps but the first as parallel.
func sideBySide(steps []Step) []Step {
	for i := range steps {
		steps[i].Parallel = i > 0
	}
	return steps
}

// raises are pools that follow their own pin. They all roll at once:
// upgrade-concurrency is about followers of the topology.
func raises(in Input) []Step {
	return byVersion(in.Pools, func(p *Pool) (version.Version, bool) {
		return p.Pin, p.Presence == Kept && p.pinned() && !version.SameString(p.Pin, p.OldPin) && !version.SameString(p.Pin, p.Running)
	})
}

// creations are pools that the topology did not have.
func creations(in Input) []Step {
	steps := byVersion(in.Pools, func(p *Pool) (version.Version, bool) {
		if p.pinned() {
			return p.Pin, in.Create || p.Presence == Added
		}
		return in.To, in.Create || p.Presence == Added
	})
	for i := range steps {
		steps[i].Create = true
	}
	return steps
}

func deletions(in Input) Step {
	return workers(Delete, "", in.Pools, 0, func(p *Pool) bool { return p.Presence == Removed })
}

// createSteps make a cluster: the control plane, then all pools.
func createSteps(in Input) []Step {
	first := Step{Target: ControlPlane, To: in.To.String(), Create: true}
	return append([]Step{first}, sideBySide(creations(in))...)
}

// byVersion makes one step for each version, the lowest first. The function tells
// the version of a pool, and whether it is in any step.
func byVersion(pools []Pool, of func(*Pool) (version.Version, bool)) []Step {
	at := func(v version.Version) func(*Pool) bool {
		return func(p *Pool) bool {
			own, in := of(p)
			return in && version.SameString(v, own)
		}
	}
	var versions []version.Version
	for i := range pools {
		v, in := of(&pools[i])
		if in && !slices.ContainsFunc(versions, func(seen version.Version) bool { return version.SameString(seen, v) }) {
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
	return lists.Map(versions, func(v version.Version) Step { return workers(Workers, v.String(), pools, 0, at(v)) })
}
