package compare

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// standaloneChange is the change of a pool that no topology generates, for evaluation by Cluster API's
// own code.
type standaloneChange struct {
	// rolloutLogic is nil for a kind whose controller is not compiled in.
	rolloutLogic engine.Judge
	new, old     *model.Object
	observed     engine.Observed
	now          time.Time
}

// admit returns the refusals of the pool's webhook. An unchanged object has none.
func (change *standaloneChange) admit() ([]engine.Refusal, error) {
	changed, err := objectData(change.new)
	if err != nil {
		return nil, err
	}

	var old engine.Object
	if change.old != nil {
		if old, err = objectData(change.old); err != nil {
			return nil, err
		}
		if Same(change.old, change.new) && change.old.Ref().APIVersion == change.new.Ref().APIVersion {
			return nil, nil
		}
	}

	list, err := newRefusals(webhookOf(change.new.Kind), old, changed)
	if err != nil && old != nil {
		if _, createErr := webhookOf(change.new.Kind)(nil, changed); createErr == nil {
			return nil, nil // only the old object is unreadable, which the comparison reports
		}
	}
	return list, err
}

// newRefusals runs a webhook and drops the refusals that the unchanged old object gets too. The real
// cluster accepted that object, so they do not apply there.
func newRefusals(admit engine.Hook, old, changed engine.Object) ([]engine.Refusal, error) {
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

	preexisting, err := admit(old, old)
	return slices.DeleteFunc(list, func(r engine.Refusal) bool { return slices.Contains(preexisting, r) }), err
}

// Same reports whether two objects have equal specs, labels and annotations.
func Same(old, changed *model.Object) bool {
	for _, path := range [][]string{{"spec"}, {"metadata", "labels"}, {"metadata", "annotations"}} {
		list, err := findEdits(old.Get(path...), changed.Get(path...))
		if err != nil || len(list) > 0 {
			return false
		}
	}
	return true
}

// newData returns the new object, or nil if it cannot be decoded.
func (change *standaloneChange) newData() engine.Object {
	out, _ := objectData(change.new)
	return out
}

// objectData decodes an object for Cluster API's code.
func objectData(o *model.Object) (engine.Object, error) {
	data, err := poolspec.Decode(o.Value)
	if err != nil {
		return nil, err
	}
	out, ok := data.(engine.Object)
	if !ok {
		return nil, fmt.Errorf("%s %s is not a mapping", o.Kind, o.Name)
	}
	return out, fillHiddenSizes(o, out) // an encrypted size would fail to decode
}

// reasonsAndCauses returns why machines are replaced, and the causes: the edits whose revert changes
// those reasons.
func (change *standaloneChange) reasonsAndCauses() (engine.Reasons, []Cause, error) {
	old, err := objectData(change.old)
	if err != nil {
		return engine.Reasons{}, nil, err
	}

	changed, err := objectData(change.new)
	if err != nil {
		return engine.Reasons{}, nil, err
	}

	withAllEdits, err := change.rolloutLogic.Replaces(old, changed, change.observed, change.now)
	if err != nil || withAllEdits == (engine.Reasons{}) {
		return withAllEdits, nil, err
	}

	from := InVersionOf(change.old, change.new).Get("spec")
	to := change.new.Get("spec")
	list, err := findEdits(from, to)
	if err != nil {
		return withAllEdits, nil, err
	}

	causes := []Cause{}
	for i, e := range list {
		if changed["spec"], err = withoutEdit(from, to, i); err != nil {
			return withAllEdits, nil, err
		}
		reasons, err := change.rolloutLogic.Replaces(old, changed, change.observed, change.now)
		if err != nil || reasons != withAllEdits {
			causes = append(causes, change.cause(e))
		}
	}

	if len(causes) == 0 {
		causes, err = change.jointCauses(old, list)
	}
	return withAllEdits, causes, err
}

// jointCauses handles the case that no single edit decides. It returns all edits if together they
// replace up-to-date machines, and else none.
func (change *standaloneChange) jointCauses(old engine.Object, list []edit) ([]Cause, error) {
	out := []Cause{}
	changed, err := objectData(change.new)
	if err != nil || len(list) == 0 {
		return out, err
	}

	reasons, err := change.rolloutLogic.Replaces(old, changed, engine.Observed{}, change.now)
	if err != nil || reasons == (engine.Reasons{}) {
		return out, err
	}

	for _, e := range list {
		out = append(out, change.cause(e))
	}
	return out, nil
}

func (change *standaloneChange) cause(e edit) Cause {
	return editedObject{old: change.old, new: change.new}.cause(e)
}

func (change *standaloneChange) isUnchanged() bool {
	return change.old.APIVersion == change.new.APIVersion && Same(change.old, change.new)
}

// isIdentical is a quick test for two copies of one manifest. It may return false for equal ones.
func isIdentical(a, b *model.Object) bool {
	if a.Reference() != b.Reference() {
		return false
	}
	if a.Value == b.Value { // both share one parsed document
		return true
	}
	fingerprintA, okA := a.Mark(nil) // Mark serializes a manifest without its name
	fingerprintB, okB := b.Mark(nil)
	return okA && okB && bytes.Equal(fingerprintA, fingerprintB)
}
