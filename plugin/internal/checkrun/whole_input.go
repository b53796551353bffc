package checkrun

import (
	"context"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// wholeInput finds objects on either side of a change, also those that the comparison left out as
// unchanged or of another kind. That tells a check which is not needed from one without a subject.
type wholeInput struct {
	first *comparison
	// unabridged is the comparison without --changed-only and without downloads, or nil if there is no other.
	unabridged func() (*pipeline.Change, error)
	// readings are in the order of their cost. Each is made when it is first needed.
	readings []func() ([]*model.Object, error)
}

func newWholeInput(ctx context.Context, r reader, first *comparison) *wholeInput {
	in := &wholeInput{first: first}
	in.add(func() ([]*model.Object, error) { return objectsOf(first.change), nil })
	if first.rereading == readOnce {
		return in
	}

	if r.canReadAgain() {
		if first.change.ChangedOnly {
			offline := r
			offline.offline = true
			in.unabridged = func() (*pipeline.Change, error) { return offline.compareAll(ctx) }
			in.addChange(func() (*pipeline.Change, error) { return r.compareAll(ctx) })
		}
		everyKind := r
		everyKind.everyKind = true
		in.addChange(func() (*pipeline.Change, error) { return everyKind.compareAll(ctx) })
	}
	return in
}

func (in *wholeInput) add(read func() ([]*model.Object, error)) {
	in.readings = append(in.readings, sync.OnceValues(read))
}

func (in *wholeInput) addChange(read func() (*pipeline.Change, error)) {
	in.add(func() ([]*model.Object, error) {
		change, err := read()
		if err != nil {
			return nil, err
		}
		return objectsOf(change), nil
	})
}

// skipsPools reports whether --changed-only may have left out pools of the input. Where its files show
// none, only a full comparison tells: a ConfigMap brings in the pools that use it.
func (in *wholeInput) skipsPools() bool {
	if in.first.change.MaySkipPools() {
		return true
	}
	if in.unabridged == nil {
		return false
	}

	all, err := in.unabridged()
	if err != nil {
		return false
	}
	return slices.ContainsFunc(all.Units.Head, isNotAtHand) || slices.ContainsFunc(reportedObjects(all), kinds.MachineRelated)
}

// showsPools reports whether the input is known to have machine-related objects. With downloads, a chart
// that --changed-only did not need may have them, and a full run would see that.
func (in *wholeInput) showsPools(downloads bool) bool {
	if showsPools(in.first.change) {
		return true
	}
	if in.unabridged == nil {
		return false
	}

	all, err := in.unabridged()
	if err != nil {
		return true // the change did not need the unit that fails
	}
	return showsPools(all) || downloads && slices.ContainsFunc(all.Units.Head, isNotAtHand)
}

func showsPools(change *pipeline.Change) bool {
	for _, u := range change.Units.Head {
		if u.Content == render.AnyContent {
			continue // nothing is known of it, as of a remote chart, so only its objects count
		}
		if u.Selected && u.Content.Has(manifest.Clusters|manifest.Machines) {
			return true
		}
	}
	return slices.ContainsFunc(reportedObjects(change), kinds.MachineRelated)
}

// isNotAtHand is true for a remote base or a submodule of the input, which a job need not fetch while it is unchanged.
func isNotAtHand(u *target.Unit) bool {
	return u.Selected && slices.ContainsFunc(u.Gaps, func(g render.Gap) bool { return g.Cause == render.Unavailable })
}

func reportedObjects(change *pipeline.Change) []*model.Object {
	return lists.Concat(change.Scopes, func(s *pipeline.Scope) []*model.Object { return lists.Filter(s.Desired.All(), s.Reports) })
}

// search reports whether any object is wanted. If none is, it returns those that exist.
func (in *wholeInput) search(wanted func(*model.Object) bool) (found bool, others []*model.Object, err error) {
	for _, read := range in.readings {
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

// withCluster adds the clusters and pools of a live base, of which a comparison reads only what the input names.
func (in *wholeInput) withCluster(ctx context.Context, cluster *live.Connection) *wholeInput {
	wider := &wholeInput{first: in.first, readings: slices.Clone(in.readings)}
	if in.first.change.Live {
		wider.add(func() ([]*model.Object, error) { return cluster.Names(ctx) })
	}
	return wider
}

func (r reader) compareAll(ctx context.Context) (*pipeline.Change, error) {
	from := r.Source
	if _, isLive := from.(Cluster); isLive {
		from = Files{charts: r.Cluster}
	}

	r.everyUnit = true
	again, err := from.compare(ctx, r)
	if err != nil {
		return nil, err
	}
	return again.change, nil
}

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

// advice follows an error about a name that does not exist.
func advice(name string, existing []string) string {
	const shown = 20

	existing = lists.Set(existing)
	if len(existing) == 0 {
		return "correct the flag, or remove it"
	}
	text := "the input has " + report.Clean(lists.Few(existing, shown))
	if near, ok := model.Nearest(name, existing); ok && len(existing) > shown {
		text += "; did you mean " + report.Clean(near) + "?"
	}
	return text
}
