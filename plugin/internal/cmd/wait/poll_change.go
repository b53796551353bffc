package wait

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/arrival"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// pollChange reports on the pools that the change of `wait --filename` affects. Right after a merge, a
// pool is Healthy only because nothing has happened yet. Its health counts after three steps:
//
//  1. Flux or Argo CD applies the edited fields, for example to a Cluster's topology.
//  2. The controllers pass the edit on to the pool, for example to a MachineDeployment.
//  3. The rollout that the edit must cause begins.
//
// A Delay says where a step is held up. Its zero value, with the Stage Arrived, means that it is done.
func (r *poller) pollChange(ctx context.Context, now time.Time, observed *explainrun.Observation) (*pollResult, error) {
	livePools := poolsOf(observed.Pools)
	applied, err := r.change.Follow(ctx, arrival.Input{
		Snapshot: observed.Snapshot, Now: now, Pools: livePools, Rolling: rollingPools(observed),
		Fetch: r.fetch, Units: r.listGitOpsObjects,
	})
	r.change.search.close() // Follow may have searched the git history.
	if errors.As(err, &arrival.MismatchError{}) {
		return nil, permanentError{err}
	}
	if err != nil {
		return nil, err
	}

	appliedPools := lists.FilterMap(livePools, func(p propagation.Pool) (propagation.Pool, bool) {
		change, isAffected := applied.Pools[p.Reference()]
		p.MayUpgradeUnseen = p.MayUpgradeUnseen && !change.KeepsMachines
		p.RolloutIsFollowed = change.RolloutIsFollowed
		return p, isAffected && isApplied(change)
	})
	passedOn, err := r.tracer.Trace(ctx, propagation.Input{
		Snapshot: observed.Snapshot, Now: now, Pools: appliedPools, FullySelected: applied.ClustersLackingPools,
		Edited: applied.Edited, Fetch: r.fetch,
	})
	if err != nil {
		return nil, err
	}

	out := &pollResult{
		at:             now,
		warnings:       slices.Concat(applied.Notes, passedOn.Notes),
		alreadyDeleted: len(applied.AlreadyDeleted),
		rolledBack:     lists.Map(applied.RolledBack, observed.Redact),
	}
	for _, p := range observed.Pools {
		change, isAffected := applied.Pools[p.Object.Reference()]
		if !isAffected {
			continue
		}
		s := newPoolStatus(p, firstDelay(change, passedOn.Pools[p.Object.Reference()]), observed.Redact)
		s.awaitsRepair = p.Failing() && r.change.mayStillRepair(change)
		s.keptByChange = change.ExistsOnBothSides

		// A pool that only a person can resume is not waited for, unless someone paused it outside git.
		if s.waitsForPeople() && !awaitsManualReplacement(p, change) {
			if s.Hold == health.HoldPaused && !change.PausedByDesign {
				out.notices = append(out.notices, s.ID.String()+" was paused before its machines received the change; the pause is not in git, so the wait continues")
			} else {
				s.waitState = leftWaiting
			}
		}
		out.pools = append(out.pools, s)
	}
	r.change.hasPolled = true

	// Also wait for the pools that do not exist yet, and for the Clusters that have yet to create them.
	maps.Copy(applied.Absent, passedOn.Clusters)
	out.addAbsent(applied.Absent, observed)
	return out, nil
}

// awaitsManualReplacement reports whether the change may have outdated instances that the provider leaves to the
// user. Unlike the strategy OnDelete, that need not be the user's choice, so the command must not succeed.
func awaitsManualReplacement(p explainrun.Observed, change arrival.PoolArrival) bool {
	return p.Object.GroupKind() == model.MachinePoolKind && p.Hold == health.HoldOnDelete && !change.KeepsMachines
}

func rollingPools(observed *explainrun.Observation) map[model.Reference]bool {
	rolling := map[model.Reference]bool{}
	for _, p := range observed.Pools {
		rolling[p.Object.Reference()] = p.Rolling
	}
	return rolling
}

func isApplied(change arrival.PoolArrival) bool { return change.Delay.Stage == propagation.Arrived }

// firstDelay returns the delay of the first of the three steps that is not done.
func firstDelay(change arrival.PoolArrival, inControllers propagation.Delay) propagation.Delay {
	if !isApplied(change) {
		return change.Delay
	}
	return cmp.Or(inControllers, change.RolloutDelay)
}

// mayStillRepair reports whether a pool's failure may predate the change. It does if the change is not
// applied yet. A change that only unblocks an earlier rollout, as by adding a missing template, gets the
// benefit of the doubt at the first poll too, since it may have been applied just before.
func (c *changeTracker) mayStillRepair(change arrival.PoolArrival) bool {
	return !isApplied(change) || (change.OnlyUnblocked && !c.hasPolled)
}
