package arrival

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// An object that has neither the old nor the new values of a change may be behind it (an earlier
// commit, a refused one, a manual edit) or ahead of it (a later push). This file looks for evidence
// that it is ahead. Without any, the change is still awaited.

// clockSkew is how far the clock that dates a commit may be behind that of the API server.
const clockSkew = time.Minute

// observation is the state of an edited object in one poll of the cluster.
type observation struct {
	edit *edit
	live *model.Object
	// states and values have an item for each field of the edit.
	states []fieldState
	values []string
}

func (e *edit) observe(live *model.Object) observation {
	obs := observation{edit: e, live: live}
	for _, f := range e.fields {
		obs.states = append(obs.states, f.stateIn(live))
		obs.values = append(obs.values, manifest.Canonical(f.path.In(live.Value)))
	}
	return obs
}

func (obs observation) allFields(want fieldState) bool {
	return !slices.ContainsFunc(obs.states, func(have fieldState) bool { return have != want })
}

// describeFields names, for a message, the fields that are in one of the states.
func (obs observation) describeFields(want ...fieldState) string {
	var paths []string
	for i, f := range obs.edit.fields {
		if slices.Contains(want, obs.states[i]) {
			paths = append(paths, f.path.String())
		}
	}
	return lists.JoinAtMost(paths, 2)
}

// withStateInsteadOf returns a copy in which the fields in state old are in state replacement.
func (obs observation) withStateInsteadOf(replacement, old fieldState) observation {
	obs.states = slices.Clone(obs.states)
	for i := range obs.states {
		if obs.states[i] == old {
			obs.states[i] = replacement
		}
	}
	return obs
}

func (obs observation) describeDifference() string {
	if slices.Contains(obs.states, hasOtherValue) {
		return "neither the old nor the new value of " + obs.describeFields(hasOtherValue)
	}
	return fmt.Sprintf("the new value of %s, but the old value of %s", obs.describeFields(hasNewValue), obs.describeFields(hasOldValue))
}

// matchesManifest reports whether a manifest gives every changed field its observed value.
func (obs observation) matchesManifest(o *model.Object) bool {
	for i, f := range obs.edit.fields {
		want := f.path.In(o.Value)
		agrees := satisfies(f.path.In(obs.live.Value), want)
		// A manifest also matches if it equals the side that the field is at, which may leave it to a default.
		switch obs.states[i] {
		case hasOldValue:
			agrees = agrees || diff.Equal(f.old, want, manifestDiffRules{})
		case hasNewValue:
			agrees = agrees || diff.Equal(f.new, want, manifestDiffRules{})
		case hasOtherValue, maybeDefault:
		}
		if !agrees {
			return false
		}
	}
	return true
}

// deliveredSince reports whether the delivery tool has given a field a value other than the old one
// since the first observation.
func (obs observation) deliveredSince(first observation) bool {
	for i, f := range obs.edit.fields {
		if obs.states[i] == hasOldValue || obs.values[i] == first.values[i] {
			continue
		}
		if f.writtenByDelivery(obs.live, first.live) {
			return true
		}
	}
	return false
}

// appliedSince reports whether managedFields show that the delivery tool wrote a value other than the
// old one at least margin after a commit.
func (obs observation) appliedSince(committed time.Time, margin time.Duration) bool {
	if committed.IsZero() {
		return false
	}
	for i, f := range obs.edit.fields {
		written, found := f.writtenBy(ownership.Applier, obs.live)
		if !found || written.Before(committed.Add(margin)) {
			continue
		}
		if obs.states[i] == hasOtherValue {
			return true
		}
		// An added or removed field may have had the same value all along, as a default.
		edited := !isUnset(f.old) && !isUnset(f.new)
		if obs.states[i] == hasNewValue && edited {
			return true
		}
	}
	return false
}

// predates reports whether an object was there before a commit, and the delivery tool has not written it since.
func (obs observation) predates(committed time.Time) bool {
	if !obs.live.Get("metadata", "creationTimestamp").Time().Before(committed) {
		return false
	}
	for _, f := range obs.edit.fields {
		if written, found := f.writtenBy(ownership.Applier, obs.live); found && !written.Before(committed) {
			return false
		}
	}
	return true
}

// unchangedSince reports whether every changed field is known to have had its value before a time.
func (obs observation) unchangedSince(at time.Time) bool {
	for _, f := range obs.edit.fields {
		if written := f.lastWritten(obs.live); written.IsZero() || !written.Before(at) {
			return false
		}
	}
	return len(obs.edit.fields) > 0
}

// resolveDefaults decides the fields in state maybeDefault, which the change removes but which still
// have a value. That is either the default, so the change has arrived, or a value from an earlier
// commit.
func (f *Follower) resolveDefaults(ctx context.Context, current observation) (observation, error) {
	if !slices.Contains(current.states, maybeDefault) {
		return current, nil
	}

	candidates := slices.Concat(f.history.Earlier, f.history.SameFiles)
	if progress := f.progressOf(current.edit); progress.seen && progress.firstSeen.allFields(hasOldValue) {
		candidates = lists.Filter(candidates, func(c Commit) bool { return c.AfterBase })
	}
	_, inEarlier, err := f.firstCommitMatching(ctx, candidates, current)
	if inEarlier {
		return current.withStateInsteadOf(hasOtherValue, maybeDefault), nil
	}
	return current.withStateInsteadOf(hasNewValue, maybeDefault), err
}

// direction says on which side of a change an object is.
type direction int

const (
	behind direction = iota
	// undecided means that a sign of being ahead can be neither confirmed nor refuted by the history.
	undecided
	ahead
)

// relativePosition is where an object is in relation to a change, with the evidence.
type relativePosition struct {
	direction direction
	why       string
}

// locate decides whether an object with neither all old nor all new values is behind or ahead of the change.
func (f *Follower) locate(ctx context.Context, current, first observation) (relativePosition, error) {
	history, err := f.historyOf(ctx, current.edit)
	if err != nil {
		return relativePosition{}, err
	}
	later, inLater, err := f.firstCommitMatching(ctx, history.Later, current)
	if err != nil {
		return relativePosition{}, err
	}

	// If some fields have the new value and none has a third, that confirms the date, so no margin is needed.
	margin := clockSkew
	if !slices.Contains(current.states, hasOtherValue) {
		margin = 0
	}

	var evidence string
	switch {
	case inLater:
		evidence = "commit " + shortID(later) + " has these values"
	case current.deliveredSince(first):
		evidence = "the object was written while wait was running"
	case current.appliedSince(history.Head.Time, margin):
		evidence = "the object was applied after the commit"
	default:
		return relativePosition{behind, "nothing shows that a later change wrote these values"}, nil
	}

	// Flux and Argo CD apply the newest commit, so this write is not that of an earlier one.
	if inLater && current.appliedSince(later.Time, clockSkew) {
		return relativePosition{ahead, evidence}, nil
	}

	// A lagging tool may apply earlier commits after the date of this one, and shortly after that of a
	// later one. So check whether the values come from the backlog: the earlier commits that the
	// cluster may not have had yet.
	backlog, err := f.backlogOf(ctx, history, first)
	if err != nil {
		return relativePosition{}, err
	}

	// Older commits that touched the same files (SameFiles) may explain the values too. They do not
	// count if a later commit has the values, and the values were written after it.
	laterApplied := inLater && current.appliedSince(later.Time, 0)
	candidates := backlog.commits
	if !laterApplied {
		candidates = slices.Concat(backlog.commits, history.SameFiles)
	}

	earlier, inEarlier, err := f.firstCommitMatching(ctx, candidates, current)
	switch {
	case err != nil:
		return relativePosition{}, err
	case inEarlier && laterApplied:
		why := fmt.Sprintf("both the earlier commit %s and the later commit %s have these values; run wait for the later push instead", shortID(earlier), shortID(later))
		return relativePosition{undecided, why}, nil
	case inEarlier:
		return relativePosition{behind, "the earlier commit " + shortID(earlier) + " has these values"}, nil
	case backlog.whyIncomplete != "" && !laterApplied:
		return relativePosition{undecided, backlog.whyIncomplete}, nil
	}
	return relativePosition{ahead, evidence}, nil
}

func shortID(c Commit) string { return c.ID[:min(len(c.ID), 12)] }
