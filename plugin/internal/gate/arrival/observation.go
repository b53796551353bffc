package arrival

import (
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// observation is the state of an edited object in one poll of the cluster.
type observation struct {
	edit *edit
	live *model.Object
	// fields are those of the edit, in the same order.
	fields []observedField
}

// observedField is a changed field with what one poll shows of it.
type observedField struct {
	field
	state fieldState
	// liveValue is in a canonical form, so that two polls can be compared.
	liveValue string
}

func (e *edit) observe(live *model.Object) observation {
	obs := observation{edit: e, live: live}
	for _, f := range e.fields {
		obs.fields = append(obs.fields, observedField{field: f, state: f.stateIn(live), liveValue: manifest.Canonical(f.path.In(live.Value))})
	}
	return obs
}

func (obs observation) allFields(want fieldState) bool {
	return !slices.ContainsFunc(obs.fields, func(f observedField) bool { return f.state != want })
}

func (obs observation) anyField(want fieldState) bool {
	return slices.ContainsFunc(obs.fields, func(f observedField) bool { return f.state == want })
}

func (obs observation) hasSameValuesAs(other observation) bool {
	return slices.EqualFunc(obs.fields, other.fields, func(a, b observedField) bool { return a.liveValue == b.liveValue })
}

// describeFields names, for a message, the fields that are in one of the states.
func (obs observation) describeFields(want ...fieldState) string {
	var paths []string
	for _, f := range obs.fields {
		if slices.Contains(want, f.state) {
			paths = append(paths, f.path.String())
		}
	}
	return lists.JoinAtMost(paths, 2)
}

// withPossibleDefaultsAs returns a copy in which the fields in the state maybeDefault have the given one.
func (obs observation) withPossibleDefaultsAs(state fieldState) observation {
	obs.fields = slices.Clone(obs.fields)
	for i, f := range obs.fields {
		if f.state == maybeDefault {
			obs.fields[i].state = state
		}
	}
	return obs
}

func (obs observation) describeDifference() string {
	if obs.anyField(hasOtherValue) {
		return "neither the old nor the new value of " + obs.describeFields(hasOtherValue)
	}
	return fmt.Sprintf("the new value of %s, but the old value of %s", obs.describeFields(hasNewValue), obs.describeFields(hasOldValue))
}

// matchesManifest reports whether a manifest gives every changed field its observed value.
func (obs observation) matchesManifest(o *model.Object) bool {
	for _, f := range obs.fields {
		want := f.path.In(o.Value)
		agrees := satisfies(f.path.In(obs.live.Value), want)
		// A manifest also matches if it equals the side that the field is at, which may leave it to a default.
		switch f.state {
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
	for i, f := range obs.fields {
		if f.state == hasOldValue || f.liveValue == first.fields[i].liveValue {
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
	for _, f := range obs.fields {
		written, found := f.writtenBy(ownership.Applier, obs.live)
		if !found || written.Before(committed.Add(margin)) {
			continue
		}
		if f.state == hasOtherValue {
			return true
		}
		// An added or removed field may have had the same value all along, as a default.
		edited := !isUnset(f.old) && !isUnset(f.new)
		if f.state == hasNewValue && edited {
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
	for _, f := range obs.fields {
		if written, found := f.writtenBy(ownership.Applier, obs.live); found && !written.Before(committed) {
			return false
		}
	}
	return true
}

// unchangedSince reports whether every changed field is known to have had its value before a time.
func (obs observation) unchangedSince(at time.Time) bool {
	for _, f := range obs.fields {
		if written := f.lastWritten(obs.live); written.IsZero() || !written.Before(at) {
			return false
		}
	}
	return len(obs.edit.fields) > 0
}
