package checkrun

import (
	"context"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// wholeInput answers questions that the first comparison cannot, because that skipped the unchanged units
// and the kinds that do not affect machines. For example, with --changed-only:
//
//   - There is no verdict. Does no pool change, or has the user named a folder without pools?
//   - --namespace matches nothing. Are that team's pools unchanged, or is the name misspelt?
//
// Reading everything is slow, so it is done only if such a question comes up.
type wholeInput struct {
	// reported is the comparison from which the report is made.
	reported *comparison
	// compareAllOffline repeats the comparison without --changed-only and without downloads. It is nil
	// if that is impossible or not needed.
	compareAllOffline func() (*pipeline.Change, error)
	// readsByCost are ever wider reads of the input. Each runs once, when it is first needed.
	readsByCost []func() ([]*model.Object, error)
}

func newWholeInput(ctx context.Context, r reader, first *comparison) *wholeInput {
	in := &wholeInput{reported: first}
	in.add(func() ([]*model.Object, error) { return objectsOf(first.change), nil })
	if !r.canCompareAgain(first) {
		return in
	}

	// The second read adds the unchanged units, and the third all other kinds.
	r.rendersEveryUnit = true
	if first.change.ChangedOnly {
		offlineReader := r
		offlineReader.offline = true
		in.compareAllOffline = func() (*pipeline.Change, error) { return offlineReader.readChange(ctx) }
		in.addReadOfAllUnits(ctx, r)
	}
	allKindsReader := r
	allKindsReader.readsEveryKind = true
	in.addReadOfAllUnits(ctx, allKindsReader)
	return in
}

func (in *wholeInput) add(read func() ([]*model.Object, error)) {
	in.readsByCost = append(in.readsByCost, sync.OnceValues(read))
}

func (in *wholeInput) addReadOfAllUnits(ctx context.Context, r reader) {
	in.add(func() ([]*model.Object, error) {
		change, err := r.readChange(ctx)
		if err != nil {
			return nil, err
		}
		return objectsOf(change), nil
	})
}

// search reports whether any object is wanted. If none is, others has all objects, for suggestions.
func (in *wholeInput) search(wanted func(*model.Object) bool) (found bool, others []*model.Object, err error) {
	for _, read := range in.readsByCost {
		objects, err := read()
		if err != nil {
			return false, nil, err
		}
		if slices.ContainsFunc(objects, wanted) {
			return true, nil, nil
		}
		others = append(others, objects...)
	}
	return false, others, nil
}

// withCluster also searches all clusters and pools of the live cluster, if that is the base.
func (in *wholeInput) withCluster(ctx context.Context, cluster *live.Connection) *wholeInput {
	wider := &wholeInput{reported: in.reported, readsByCost: slices.Clone(in.readsByCost)}
	if in.reported.change.Live {
		wider.add(func() ([]*model.Object, error) { return cluster.Names(ctx) })
	}
	return wider
}

// objectsOf returns every object that was read or rendered, before and after the change, with repetitions.
func objectsOf(change *pipeline.Change) []*model.Object {
	var objects []*model.Object
	for _, s := range change.Scopes {
		objects = append(objects, s.Desired.All()...)
		if s.Base != nil {
			objects = append(objects, s.Base.All()...)
		}
	}
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		for _, o := range u.Objects {
			objects = append(objects, o.Object)
		}
	}
	return objects
}

// unknownNameAdvice lists the existing names, for an error about one that does not exist.
func unknownNameAdvice(name string, existing []string) string {
	const shown = 20

	existing = lists.SortedUnique(existing)
	if len(existing) == 0 {
		return "correct the flag, or remove it"
	}
	text := "the input has " + display.Clean(lists.JoinAtMost(existing, shown))
	if near, ok := model.ClosestWord(name, existing); ok && len(existing) > shown {
		text += "; did you mean " + display.Clean(near) + "?"
	}
	return text
}
