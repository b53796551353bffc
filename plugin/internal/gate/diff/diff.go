// Package diff walks two versions of a value side by side. What counts as a difference depends
// on who wrote them (a user, a controller or an API server), so the caller gives the rules.
package diff

import (
	"iter"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Pair is the old and the new value at one path. Either may be absent.
type Pair struct {
	Path     Path
	Old, New model.Value
}

// Part is one field or list item of a Pair.
type Part struct {
	Step     Step
	Old, New model.Value
	// Unmatched parts count as different whatever their values, such as an item that has moved.
	Unmatched bool
}

// Rules say how two versions are compared. They must not keep the Path of a Pair.
type Rules interface {
	// Split pairs the parts of two values. It returns false if they are to be compared as a whole.
	Split(Pair) ([]Part, bool)
	// Same compares two values that are not split.
	Same(Pair) bool
}

// Differences yields the places at or below a pair that differ, depth first.
func Differences(root Pair, rules Rules) iter.Seq[Pair] {
	root.Path = slices.Clip(root.Path)
	return func(yield func(Pair) bool) { walk(root, rules, yield) }
}

// First is the first of the differences.
func First(root Pair, rules Rules) (first Pair, found bool) {
	for p := range Differences(root, rules) {
		return p, true
	}
	return Pair{}, false
}

// Equal reports whether the rules find no difference between two values.
func Equal(old, changed model.Value, rules Rules) bool {
	_, found := First(Pair{Old: old, New: changed}, rules)
	return !found
}

// walk yields the differences at or below p. It returns false once yield has.
func walk(p Pair, rules Rules, yield func(Pair) bool) bool {
	parts, split := rules.Split(p)
	if !split {
		return rules.Same(p) || yield(p.withOwnPath())
	}

	for _, part := range parts {
		child := Pair{Path: append(p.Path, part.Step), Old: part.Old, New: part.New}
		var more bool
		if part.Unmatched {
			more = yield(child.withOwnPath())
		} else {
			more = walk(child, rules, yield)
		}
		if !more {
			return false
		}
	}
	return true
}

// withOwnPath copies the path, which siblings share during the walk.
func (p Pair) withOwnPath() Pair {
	p.Path = slices.Clone(p.Path)
	return p
}

// Fields pairs the given fields of two maps.
func (p Pair) Fields(keys []string) []Part {
	parts := make([]Part, len(keys))
	for i, key := range keys {
		parts[i] = Part{Step: Step{Name: key}, Old: p.Old.Get(key), New: p.New.Get(key)}
	}
	return parts
}

// AllFields pairs the fields that either map has, those of the new one first.
func (p Pair) AllFields() []Part { return p.Fields(model.Keys(p.New, p.Old)) }

// ItemsByIndex pairs the items of two lists by position. It is false if their lengths differ.
func (p Pair) ItemsByIndex() ([]Part, bool) {
	before := p.Old.Items()
	after := p.New.Items()
	if len(before) != len(after) {
		return nil, false
	}

	parts := make([]Part, len(after))
	for i := range after {
		parts[i] = Part{Step: Step{Kind: ByIndex, Index: i}, Old: before[i], New: after[i]}
	}
	return parts, true
}

// ItemsByKey pairs the items of two lists by one of their fields. It returns false if that field is not
// unique, or if the order of the items changes.
func (p Pair) ItemsByKey(key string) ([]Part, bool) {
	before, ok := keyedSteps(key, p.Old)
	if !ok {
		return nil, false
	}
	after, ok := keyedSteps(key, p.New)
	if !ok {
		return nil, false
	}
	shared := func(s Step) bool { return slices.Contains(before, s) && slices.Contains(after, s) }
	if !slices.Equal(lists.Filter(before, shared), lists.Filter(after, shared)) {
		return nil, false
	}

	var parts []Part
	for _, step := range lists.Distinct(slices.Concat(after, before)) {
		parts = append(parts, Part{Step: step, Old: step.Into(p.Old), New: step.Into(p.New)})
	}
	return parts, true
}

func keyedSteps(key string, list model.Value) ([]Step, bool) {
	var steps []Step
	for _, item := range list.Items() {
		step := Step{Kind: ByKey, Name: key, Value: item.Find(key).Text()}
		if step.Value == "" || slices.Contains(steps, step) {
			return nil, false
		}
		steps = append(steps, step)
	}
	return steps, true
}
