package chart

import (
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planLayerCheck adds a step that finds the edits of the values file name which cannot be judged by
// rendering that file alone. A script may pass it together with siblings, the chart's other values files:
//
//	values-common.yaml   gpu: {enabled: true}
//	values-prod.yaml     gpu: {size: large}     # edited
//
// With values-prod.yaml alone the pool is disabled, and the edit seems to change nothing.
func planLayerCheck(r *render.Recipe, s *render.Source, c *Chart, name string, siblings []string) {
	g := r.Graph
	r.RecordInCacheKey(g.Other.ID(name)) // the same file in the revision that g.Tree is compared with
	r.RecordInCacheKey(lists.Map(siblings, g.Tree.ID)...)
	r.AddStep(func(out *render.Output) {
		renderedText := textOf(out)
		changesOutput := func(values Values) bool {
			trial := r.Scratch(nil)
			Plan(trial, standaloneRelease(g, s, c, func() (Values, error) { return values, nil }))
			return textOf(trial.RunSteps()) != renderedText
		}
		out.UnevaluatedValues = unevaluatedValues(g, name, siblings, changesOutput)
	})
}

// maxEditedValues limits the renders for one edited file, since each edited value costs one.
const maxEditedValues = 16

// unevaluatedValues lists the edited values of a file that may act differently if a script passes it
// together with sibling files: a value that has no effect by itself, and one that is added or removed
// while a sibling sets it too (a pool that looks new may then exist).
func unevaluatedValues(g *render.Graph, name string, siblings []string, changesOutput func(Values) bool) []string {
	current, _ := readValues(g.Tree, name) // a file that does not parse fails the render
	other, _ := readValues(g.Other, name)
	edits := editedPaths(current, other, nil)
	if len(edits) > maxEditedValues {
		return []string{"."} // the whole file
	}

	isSetBySibling := func(keys []string) bool {
		return slices.ContainsFunc(siblings, func(sibling string) bool {
			return manifest.ValueAt(g.Store().File(g.Tree, sibling).Document(), keys).Present()
		})
	}
	undoingChangesOutput := func(keys []string) bool { return changesOutput(withValueOf(other, current, keys)) }

	var out []string
	for _, keys := range edits {
		_, inCurrent := valueAt(current, keys)
		_, inOther := valueAt(other, keys)
		isAddedOrRemoved := inCurrent != inOther
		overlapsSibling := isAddedOrRemoved && isSetBySibling(keys)
		if overlapsSibling || !undoingChangesOutput(keys) {
			out = append(out, path.Join(keys...))
		}
	}
	return out
}

func readValues(t *revision.Tree, name string) (Values, error) {
	return MergeFiles([]render.File{readFile(t, name)})
}

func textOf(out *render.Output) string {
	return strings.Join(lists.Map(out.Objects, func(o *render.Object) string { return manifest.Canonical(o.Value) }), "")
}

// editedPaths lists the outermost values that differ, in order.
func editedPaths(a, b Values, above []string) [][]string {
	var out [][]string
	for _, key := range lists.SortedKeyUnion(a, b) {
		keys := append(slices.Clip(above), key)
		first, inA := a[key]
		second, inB := b[key]
		firstMap, isMap := first.(Values)
		secondMap, alsoMap := second.(Values)
		switch {
		case isMap && alsoMap:
			out = append(out, editedPaths(firstMap, secondMap, keys)...)
		case inA != inB, !reflect.DeepEqual(first, second):
			out = append(out, keys)
		}
	}
	return out
}

func valueAt(values Values, keys []string) (v any, found bool) {
	for _, key := range keys[:len(keys)-1] {
		values, _ = values[key].(Values)
	}
	v, found = values[keys[len(keys)-1]]
	return v, found
}

// withValueOf returns a copy of values in which the path keys has the value of from, or is removed.
func withValueOf(from, values Values, keys []string) Values {
	out := Values{}
	maps.Copy(out, values)
	v, found := from[keys[0]]
	switch {
	case len(keys) > 1:
		inFrom, _ := v.(Values)
		inValues, _ := values[keys[0]].(Values)
		out[keys[0]] = withValueOf(inFrom, inValues, keys[1:])
	case found:
		out[keys[0]] = v
	default:
		delete(out, keys[0])
	}
	return out
}
