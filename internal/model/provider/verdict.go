package provider

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Verdict is what a change does to existing machines.
type Verdict struct {
	// Effect is the strongest effect of any field, in the order Replace, InPlace, Unknown, None.
	Effect Effect
	// Changes are the changed fields that decide Effect and Due.
	Changes []Change
	// Due is the future time of a rollout that the change schedules.
	Due time.Time
	// EndedHold says what kept the provider from replacing instances, if ending that is all that the change does.
	EndedHold string
	// OnDelete is true if machines are replaced only when someone deletes them.
	OnDelete bool
	// ManualReason says why the controller does not start a rollout by itself, if it does not.
	ManualReason string
	// Ignored are the edits that no machine gets, not even by the rollout that Effect describes.
	Ignored []IgnoredEdit
}

// Rolls reports whether machines are replaced or disrupted.
func (v Verdict) Rolls() bool { return v.Effect == Replace || v.Effect == InPlace }

// Covers reports whether v has every change that other has.
func (v Verdict) Covers(other Verdict) bool {
	return !slices.ContainsFunc(other.Changes, func(want Change) bool {
		return !slices.ContainsFunc(v.Changes, func(c Change) bool { return c.Path == want.Path && reflect.DeepEqual(c.To, want.To) })
	})
}

// EditedAnnotations lists the keys of the annotations that are among the changes.
func (v Verdict) EditedAnnotations() []string {
	return lists.FilterMap(v.Changes, func(c Change) (string, bool) { return strings.CutPrefix(c.Path, "spec."+annotationsField+".") })
}

// SharedAdvice returns the advice that settles all changes, or "" if they have none in common.
func (v Verdict) SharedAdvice() string {
	if len(v.Changes) == 0 || slices.ContainsFunc(v.Changes, func(c Change) bool { return c.Advice != v.Changes[0].Advice }) {
		return ""
	}
	return v.Changes[0].Advice
}

// Change is a changed field that affects machines, or may.
type Change struct {
	Path string
	// From and To are nil where the field is absent. They may be secret.
	From, To any
	Effect   Effect
	Topic    Topic
	// Advice says how to settle an unknown effect. It is empty if the description has none.
	Advice string
}

// IgnoredEdit is a changed field that the provider accepts, but does not apply to existing machines.
type IgnoredEdit struct {
	Path  string
	Until Occasion
	// Note says why, as a clause.
	Note string
}
