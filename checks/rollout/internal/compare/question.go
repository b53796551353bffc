package compare

import (
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// question is what is asked about one object, as often as it takes to find the
// edits that decide.
type question struct {
	judge    engine.Judge
	new, old *model.Object
	seen     engine.Observed
	now      time.Time
}

// admit asks admission, unless nothing is written.
func (q *question) admit() ([]engine.Refusal, error) {
	changed, err := object(q.new)
	if err != nil {
		return nil, err
	}

	var old engine.Object
	if q.old != nil {
		if old, err = object(q.old); err != nil {
			return nil, err
		}
		if Same(q.old, q.new) && q.old.Ref().APIVersion == q.new.Ref().APIVersion {
			return nil, nil
		}
	}

	list, err := news(webhookOf(q.new.Kind), old, changed)
	if err != nil && old != nil {
		if _, alone := webhookOf(q.new.Kind)(nil, changed); alone == nil {
			return nil, nil // it is the base that cannot be read, which the comparison says
		}
	}
	return list, err
}

// news leaves out what admission says about the persisted object as well: it was
// taken, so those reasons cannot be true there.
func news(admit engine.Hook, old, changed engine.Object) ([]engine.Refusal, error) {
	if old != nil && engine.Equal(old, changed) {
		return nil, nil
	}

	list, err := admit(old, changed)
	if err != nil || len(list) == 0 {
		return list, err
	}
	if old == nil {
		return list, nil
	}

	known, err := admit(old, old)
	return slices.DeleteFunc(list, func(r engine.Refusal) bool { return slices.Contains(known, r) }), err
}

// Same reports whether two sides ask for the same.
func Same(old, changed *model.Object) bool {
	for _, path := range [][]string{{"spec"}, {"metadata", "labels"}, {"metadata", "annotations"}} {
		list, err := edits(old.Get(path...), changed.Get(path...))
		if err != nil || len(list) > 0 {
			return false
		}
	}
	return true
}

// changed is the new object, empty when it cannot be read.
func (q *question) changed() engine.Object {
	out, _ := object(q.new)
	return out
}

// object is the object as Cluster API reads it.
func object(o *model.Object) (engine.Object, error) {
	data, err := poolspec.Plain(o.Value)
	if err != nil {
		return nil, err
	}
	out, ok := data.(engine.Object)
	if !ok {
		return nil, fmt.Errorf("%s %s is not a mapping", o.Kind, o.Name)
	}
	return out, fillHiddenSizes(o, out)
}

// answer gives the reasons for which machines are replaced and the edits that
// cause them: those without which the reasons differ.
func (q *question) answer() (engine.Reasons, []Cause, error) {
	old, err := object(q.old)
	if err != nil {
		return engine.Reasons{}, nil, err
	}

	changed, err := object(q.new)
	if err != nil {
		return engine.Reasons{}, nil, err
	}

	all, err := q.judge.Replaces(old, changed, q.seen, q.now)
	if err != nil || all == (engine.Reasons{}) {
		return all, nil, err
	}

	from := InVersionOf(q.old, q.new).Get("spec")
	to := q.new.Get("spec")
	list, err := edits(from, to)
	if err != nil {
		return all, nil, err
	}

	causes := []Cause{}
	for i, e := range list {
		if changed["spec"], err = without(from, to, i); err != nil {
			return all, nil, err
		}
		reasons, err := q.judge.Replaces(old, changed, q.seen, q.now)
		if err != nil || reasons != all {
			causes = append(causes, q.cause(e))
		}
	}

	if len(causes) == 0 {
		causes, err = q.together(old, list)
	}
	return all, causes, err
}

// together are all edits where none decides alone, because several have the same effect;
// none where machines that run what the old object asks for would stay.
func (q *question) together(old engine.Object, list []edit) ([]Cause, error) {
	out := []Cause{}
	changed, err := object(q.new)
	if err != nil || len(list) == 0 {
		return out, err
	}

	reasons, err := q.judge.Replaces(old, changed, engine.Observed{}, q.now)
	if err != nil || reasons == (engine.Reasons{}) {
		return out, err
	}

	for _, e := range list {
		out = append(out, q.cause(e))
	}
	return out, nil
}

func (q *question) cause(e edit) Cause { return source{old: q.old, new: q.new}.cause(e) }
