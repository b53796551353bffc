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

// observation is what one poll of the cluster shows of an object that the awaited commit edits. If that commit
// changes a field from A to B, the live field has the old value A, the new value B, or a third value C.
//
// C may come from a later commit, which includes the awaited one, but also from an earlier commit or a manual edit.
// So the methods read in metadata.managedFields who wrote a value, and when. The applier is the field manager that
// syncs the manifests, such as Flux.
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

// withPossibleDefaultsAs returns a copy that settles the doubtful fields. Those are fields that the commit removes,
// and that now have a value which may be only the API server's default.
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
	if obs.anyField(hasThirdValue) {
		return "neither the old nor the new value of " + obs.describeFields(hasThirdValue)
	}
	return fmt.Sprintf("the new value of %s, but the old value of %s", obs.describeFields(hasNewValue), obs.describeFields(hasOldValue))
}

// matchesManifest reports whether applying the manifest of some commit explains the live value of every edited field.
func (obs observation) matchesManifest(o *model.Object) bool {
	for _, f := range obs.fields {
		want := f.path.In(o.Value)
		agrees := satisfies(f.path.In(obs.live.Value), want)
		// A field that a manifest omits has a default in the cluster, so the two look different. But if the
		// live value is known to come from the old or the new manifest, it is enough to agree with that one.
		switch f.state {
		case hasOldValue:
			agrees = agrees || diff.Equal(f.old, want, manifestDiffRules{})
		case hasNewValue:
			agrees = agrees || diff.Equal(f.new, want, manifestDiffRules{})
		case hasThirdValue, maybeDefault:
		}
		if !agrees {
			return false
		}
	}
	return true
}

// changedByApplierSince reports whether we have watched a sync happen: the applier has given a field a new or
// third value since the first poll.
func (obs observation) changedByApplierSince(first observation) bool {
	for i, f := range obs.fields {
		if f.state == hasOldValue || f.liveValue == first.fields[i].liveValue {
			continue
		}
		if f.writtenByApplier(obs.live, first.live) {
			return true
		}
	}
	return false
}

// hasApplyTimeAfter reports whether the applier wrote a new or third value at least margin after a commit was made.
// Unlike changedByApplierSince, it also finds a sync from before the first poll.
func (obs observation) hasApplyTimeAfter(committed time.Time, margin time.Duration) bool {
	if committed.IsZero() {
		return false
	}
	for _, f := range obs.fields {
		written, found := f.writtenBy(ownership.Applier, obs.live)
		if !found || written.Before(committed.Add(margin)) {
			continue
		}
		if f.state == hasThirdValue {
			return true
		}
		// An added or removed field may have had the same value all along, as a default.
		isAddedOrRemoved := isUnset(f.old) || isUnset(f.new)
		if f.state == hasNewValue && !isAddedOrRemoved {
			return true
		}
	}
	return false
}

// notAppliedSince reports whether an object existed before a commit, and no sync has written its edited fields since.
func (obs observation) notAppliedSince(committed time.Time) bool {
	existedBefore := obs.live.Get("metadata", "creationTimestamp").Time().Before(committed)
	if !existedBefore {
		return false
	}
	for _, f := range obs.fields {
		if written, found := f.writtenBy(ownership.Applier, obs.live); found && !written.Before(committed) {
			return false
		}
	}
	return true
}

// hadValuesBefore reports whether every edited field is known to have had its live value before a commit was
// made. The values then say nothing about whether that commit was synced.
func (obs observation) hadValuesBefore(committed time.Time) bool {
	limit := committed.Add(-clockSkew)
	for _, f := range obs.fields {
		written := f.lastWritten(obs.live)
		if written.IsZero() || !written.Before(limit) { // It is not known to be older.
			return false
		}
	}
	return len(obs.edit.fields) > 0
}
