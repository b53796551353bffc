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

// An object that is neither as before a change nor as after it may be behind (an earlier commit,
// a refused one, a manual edit) or ahead (a later push). This file looks for evidence that it is
// ahead. Without any, the change is still to come.

// clockSkew is how far the clock that dates a commit may be behind that of the API server.
const clockSkew = time.Minute

// sighting is an edited object in one reading.
type sighting struct {
	edit *edit
	live *model.Object
	// states and values are those of the edit's fields.
	states []state
	values []string
}

func (e *edit) sight(live *model.Object) sighting {
	s := sighting{edit: e, live: live}
	for _, f := range e.fields {
		s.states = append(s.states, f.in(live))
		s.values = append(s.values, manifest.Canonical(f.path.In(live.Value)))
	}
	return s
}

// all reports whether every changed field is in a state.
func (s sighting) all(want state) bool {
	return !slices.ContainsFunc(s.states, func(have state) bool { return have != want })
}

// paths names the fields that are in one of some states.
func (s sighting) paths(want ...state) string {
	var paths []string
	for i, f := range s.edit.fields {
		if slices.Contains(want, s.states[i]) {
			paths = append(paths, f.path.String())
		}
	}
	return lists.Few(paths, 2)
}

// with returns the sighting with one state in the place of another.
func (s sighting) with(replacement, old state) sighting {
	s.states = slices.Clone(s.states)
	for i := range s.states {
		if s.states[i] == old {
			s.states[i] = replacement
		}
	}
	return s
}

// oddity says how the object differs from both sides of the change.
func (s sighting) oddity() string {
	if slices.Contains(s.states, neither) {
		return "neither the old nor the new value of " + s.paths(neither)
	}
	return fmt.Sprintf("the new value of %s, but the old one of %s", s.paths(arrived), s.paths(pending))
}

// agreesWith reports whether a manifest gives every changed field the value that it has.
func (s sighting) agreesWith(o *model.Object) bool {
	for i, f := range s.edit.fields {
		want := f.path.In(o.Value)
		agrees := holds(f.path.In(s.live.Value), want)
		// A manifest may also agree by leaving the field to its default, as one side does.
		switch s.states[i] {
		case pending:
			agrees = agrees || diff.Equal(f.old, want, manifestRules{})
		case arrived:
			agrees = agrees || diff.Equal(f.new, want, manifestRules{})
		case neither, maybeDefault:
		}
		if !agrees {
			return false
		}
	}
	return true
}

// movedSince reports whether a field has taken another value than the old one since an earlier
// sighting, other than by hand.
func (s sighting) movedSince(first sighting) bool {
	for i, f := range s.edit.fields {
		if s.states[i] == pending || s.values[i] == first.values[i] {
			continue
		}
		if f.delivered(s.live, first.live) {
			return true
		}
	}
	return false
}

// appliedSince reports whether the delivery tool has written a value other than the old one
// after a commit, by more than a margin.
func (s sighting) appliedSince(committed time.Time, margin time.Duration) bool {
	if committed.IsZero() {
		return false
	}
	for i, f := range s.edit.fields {
		written, found := f.writtenBy(ownership.Applier, s.live)
		if !found || written.Before(committed.Add(margin)) {
			continue
		}
		if s.states[i] == neither {
			return true
		}
		// An added or removed field may have had the same value all along, as a default.
		edited := !unset(f.old) && !unset(f.new)
		if s.states[i] == arrived && edited {
			return true
		}
	}
	return false
}

// predates reports whether an object was there before a commit, and the delivery tool has not
// written it since.
func (s sighting) predates(committed time.Time) bool {
	if !s.live.Get("metadata", "creationTimestamp").Time().Before(committed) {
		return false
	}
	for _, f := range s.edit.fields {
		if written, found := f.writtenBy(ownership.Applier, s.live); found && !written.Before(committed) {
			return false
		}
	}
	return true
}

// unchangedSince reports whether every changed field is known to have had its value before a time.
func (s sighting) unchangedSince(at time.Time) bool {
	for _, f := range s.edit.fields {
		if written := f.lastWritten(s.live); written.IsZero() || !written.Before(at) {
			return false
		}
	}
	return len(s.edit.fields) > 0
}

// resolveDefaults decides whether removed fields have their defaults, or the values of an
// earlier commit that the cluster may still be at.
func (f *Follower) resolveDefaults(ctx context.Context, now sighting) (sighting, error) {
	if !slices.Contains(now.states, maybeDefault) {
		return now, nil
	}

	suspects := slices.Concat(f.history.Earlier, f.history.SameFiles)
	if first, seen := f.first[now.edit]; seen && first.all(pending) {
		suspects = lists.Filter(suspects, func(c Commit) bool { return c.AfterBase })
	}
	_, inEarlier, err := f.firstWith(ctx, suspects, now)
	if inEarlier {
		return now.with(neither, maybeDefault), nil
	}
	return now.with(arrived, maybeDefault), err
}

// direction says on which side of a change an object is.
type direction int

const (
	behind direction = iota
	// undecided objects have a sign of being ahead that the history can neither confirm nor refute.
	undecided
	ahead
)

// position is where an object is in relation to a change, with the evidence.
type position struct {
	direction direction
	why       string
}

// locate decides about an object that has neither side of a change as a whole.
func (f *Follower) locate(ctx context.Context, now, first sighting) (position, error) {
	h, err := f.historyOf(ctx, now.edit)
	if err != nil {
		return position{}, err
	}
	later, inLater, err := f.firstWith(ctx, h.Later, now)
	if err != nil {
		return position{}, err
	}

	// Without a third value, the change's own new value backs up the date.
	margin := clockSkew
	if !slices.Contains(now.states, neither) {
		margin = 0
	}

	var evidence string
	switch {
	case inLater:
		evidence = "commit " + short(later) + " has that"
	case now.movedSince(first):
		evidence = "it was written while waiting"
	case now.appliedSince(h.Head.Time, margin):
		evidence = "it was applied after the commit"
	default:
		return position{behind, "nothing shows that a later change wrote that"}, nil
	}

	// Flux and Argo CD apply the newest commit, so this write is not that of an earlier one.
	if inLater && now.appliedSince(later.Time, clockSkew) {
		return position{ahead, evidence}, nil
	}

	// A tool that lags applies earlier commits after the date of this one, and just after that of a later one.
	b, err := f.backlogOf(ctx, h, first)
	if err != nil {
		return position{}, err
	}

	// Two signs agree, so only a commit that is known to be in the backlog speaks against them.
	laterApplied := inLater && now.appliedSince(later.Time, 0)
	suspects := b.commits
	if !laterApplied {
		suspects = slices.Concat(b.commits, h.SameFiles)
	}

	earlier, inEarlier, err := f.firstWith(ctx, suspects, now)
	switch {
	case err != nil:
		return position{}, err
	case inEarlier && laterApplied:
		why := fmt.Sprintf("both the earlier commit %s and the later commit %s have that; wait for the later push", short(earlier), short(later))
		return position{undecided, why}, nil
	case inEarlier:
		return position{behind, "the earlier commit " + short(earlier) + " has that"}, nil
	case b.blindSpot != "" && !laterApplied:
		return position{undecided, b.blindSpot}, nil
	}
	return position{ahead, evidence}, nil
}

func short(c Commit) string { return c.ID[:min(len(c.ID), 12)] }
