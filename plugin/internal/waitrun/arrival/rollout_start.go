package arrival

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// A NodePool does not record which version of its ConfigMaps or HostedCluster it was reconciled with:
//
//	10:00  Flux applies a new kernel argument to a ConfigMap, while the HyperShift operator is down.
//	10:05  The NodePool still looks Healthy, although no node has the argument.
//
// So if `check` says that the pool rolls, the pool is not done before it shows a sign of that rollout.

// rolloutState says what the polls so far have shown of a predicted rollout.
type rolloutState int

const (
	rolloutNotPolled rolloutState = iota // There is no earlier record to compare with.
	rolloutAwaited                       // rolloutStart.before is set, and the pool has not moved on from it.
	rolloutSeen                          // The rollout has begun, and may be over.
)

// rolloutStart follows one NodePool until its predicted rollout has begun.
type rolloutStart struct {
	state rolloutState
	// before is the pool's record from before the rollout.
	before rolloutRecord
}

// rolloutRecord is what the operator has recorded in a NodePool about rollouts.
type rolloutRecord struct {
	// completedConfigHash identifies the node configuration of the last finished rollout.
	completedConfigHash string
	// changedAt is the time of the latest record, or zero if there is none.
	changedAt time.Time
}

func rolloutRecordOf(pool *model.Object) rolloutRecord {
	// Some rollouts, such as that for a new proxy, change this annotation but no condition.
	record := rolloutRecord{changedAt: conditions.FieldEditedAt(pool, "metadata", "annotations", nodepool.AnnotationCompleted)}
	record.completedConfigHash, _ = pool.Annotation(nodepool.AnnotationCompleted)

	for _, c := range conditions.Of(pool) {
		// If the change reverts an edit that the operator rejected, nothing rolls. The only sign of it is
		// that a condition such as ValidMachineConfig turns True again.
		isPassedValidation := c.True() && slices.Contains(conditions.ReconcileStoppingTypes, c.Type)
		if (isPassedValidation || slices.Contains(propagation.UpdateTypes, c.Type)) && c.Changed.After(record.changedAt) {
			record.changedAt = c.Changed
		}
	}
	return record
}

func (r rolloutRecord) differsFrom(earlier rolloutRecord) bool {
	return r.completedConfigHash != earlier.completedConfigHash || r.changedAt.After(earlier.changedAt)
}

func isUpdating(pool *model.Object) bool {
	return slices.ContainsFunc(conditions.Of(pool), func(c conditions.Condition) bool {
		return c.True() && slices.Contains(propagation.UpdateTypes, c.Type)
	})
}

// awaitRollout returns a delay for a NodePool that has received the change, and shows no sign of the
// predicted rollout.
func (p *poll) awaitRollout(pool *Pool, live propagation.Pool) propagation.Delay {
	if !pool.rollsWithoutNewGeneration() {
		return propagation.Delay{}
	}

	start := &p.follower.progressOfPool(live).rollout
	record := rolloutRecordOf(live.Object)
	if !p.hasEditWithStatus(pool, applied) { // The sync has not begun.
		*start = rolloutStart{state: rolloutAwaited, before: record}
		return propagation.Delay{}
	}

	rolledBetweenPolls := start.state == rolloutAwaited && record.differsFrom(start.before)
	switch {
	case isUpdating(live.Object), rolledBetweenPolls:
		start.state = rolloutSeen
	case start.state == rolloutNotPolled:
		// The command started after the sync, so only timestamps can show that the rollout is over.
		*start = rolloutStart{state: rolloutAwaited, before: record}
		if !record.changedAt.Before(p.earliestArrival(pool)) { // It has rolled since the sync.
			start.state = rolloutSeen
		}
	}

	isPaused := poolspec.PauseOf(live.Object, nil, p.input.Now).Active()
	if start.state == rolloutSeen || isPaused || !p.mustRoll(pool, live) {
		return propagation.Delay{}
	}
	return propagation.Delay{
		Stage: propagation.Underway, Object: live.Kind + "/" + live.Name, Reason: "RolloutNotStarted",
		Message: "the change rolls this pool, but the rollout has not begun; if this lasts, check that the HyperShift operator is running",
	}
}

// rollsWithoutNewGeneration reports whether a NodePool rolls for a change that edits another object.
// For an edit of the NodePool alone, its observed generation shows when the operator has reacted.
func (p *Pool) rollsWithoutNewGeneration() bool {
	if p.Definition.GroupKind != model.NodePoolKind || p.Effect != Changed || !p.rolls {
		return false
	}
	updatesOtherObject := func(e *edit) bool { return e.ref != p.Definition && !e.created }
	return slices.ContainsFunc(p.edits, updatesOtherObject)
}

// mustRoll reports whether the prediction, which was made from the manifests, holds for the live pool.
func (p *poll) mustRoll(pool *Pool, live propagation.Pool) bool {
	if !hasNodesToRoll(live) {
		return false
	}

	for _, e := range pool.edits {
		progress := p.follower.progressOf(e)
		if progress.status != applied {
			return false // A later change may have undone this one.
		}
		if progress.lastSeen.hadValuesBefore(p.commitTime()) {
			return false // Nothing changed in the cluster, as when this reverts a commit that was never applied.
		}
	}
	return true
}

func hasNodesToRoll(live propagation.Pool) bool {
	nodes, _ := live.Find("status", "replicas").Int()
	return nodes > 0 && !isDeleting(live.Object)
}

// earliestArrival returns the earliest time at which one of a pool's edits can have been applied.
func (p *poll) earliestArrival(pool *Pool) time.Time {
	times := []time.Time{p.input.Now}
	for _, e := range pool.edits {
		progress := p.follower.progressOf(e)
		if progress.status != applied {
			continue
		}
		for _, f := range e.fields {
			written := f.lastWritten(progress.lastSeen.live)
			if !written.IsZero() {
				times = append(times, written)
			}
			// managedFields has no time for a removed field, and the sync of a later commit overwrites the time.
			// All that is known then is that the edit arrived after it was committed.
			hasLaterCommits := len(p.follower.history.Later) > 0
			if written.IsZero() || hasLaterCommits {
				times = append(times, p.commitTime())
			}
		}
	}
	return slices.MinFunc(times, time.Time.Compare)
}
