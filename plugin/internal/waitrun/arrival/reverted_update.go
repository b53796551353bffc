package arrival

import (
	"context"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// revertsUpdateThatNeverBegan reports whether a MachinePool's instances already are as the change wants them.
// `check` compares manifests, so it predicts a rollout all the same:
//
//	Monday   A commit raises the version, and the cloud refuses it.
//	Tuesday  The awaited change restores the old version, which the instances still run.
//
// The refusal shows as an error of the provider, or as a lack of any update since Monday.
func (p *poll) revertsUpdateThatNeverBegan(ctx context.Context, pool *Pool, r *instanceRollout) bool {
	if r.errorPredatesSync {
		if pool.rollsOnlyForVersion && pool.lowersVersion() {
			return true
		}
		_, isRevert := p.follower.revertedCommit(ctx, pool)
		return isRevert
	}

	// Searching the history takes time, so a normal rollout first gets the time to show itself.
	current := r.previous
	hasNotBegun := current.countAlsoIn(r.before) == len(r.before.instances) && p.input.Now.Sub(p.earliestArrival(pool)) >= propagation.ProviderGracePeriod
	if !hasNotBegun || provider.BlocksDuringUpdate(current.group.Kind) { // Such a provider is also silent during an update.
		return false
	}
	reverted, isRevert := p.follower.revertedCommit(ctx, pool)
	return isRevert && current.isUnchangedSince(reverted.Time)
}

// isUnchangedSince reports whether the pool is known to have had no update since a time.
func (r instanceRecord) isUnchangedSince(t time.Time) bool {
	if r.hasUpdateCondition() {
		return r.updatedAt.Before(t)
	}
	return !r.listedAt.IsZero() && r.listedAt.Before(t)
}

func (p *Pool) lowersVersion() bool {
	f, found := p.versionEdit()
	return found && version.Older(version.ParseOrZero(f.new.Text()), version.ParseOrZero(f.old.Text()), version.CoreOnly)
}

// revertedCommit finds the commit before which the pool's edited fields last had the values that the change gives
// them. If the history cannot be rendered, the change counts as no revert, so that the command keeps waiting.
func (f *Follower) revertedCommit(ctx context.Context, pool *Pool) (_ Commit, found bool) {
	commits := f.history.SameFiles // The nearest is first, and has the old values.
	for i := 1; i < len(commits); i++ {
		objects, err := f.manifestsAt(ctx, commits[i])
		if err != nil {
			break
		}
		lacksNewValues := func(e *edit) bool { return !objects.haveNewValuesOf(e) }
		if !slices.ContainsFunc(pool.edits, lacksNewValues) {
			return commits[i-1], true
		}
	}
	return Commit{}, false
}
