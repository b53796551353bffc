package compare

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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
		if isUnchanged(change.old, change.new) {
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

// newData returns the new object, or nil if it cannot be decoded.
func (change *standaloneChange) newData() engine.Object {
	out, _ := objectData(change.new)
	return out
}

// reasonsAndCauses returns the controller's reasons to replace machines, and the edits that cause them.
// The controller does not name a line of the manifest, so it is asked again with each edit undone. If a
// change edits replicas and version, only undoing the version changes its reasons, so that is the cause.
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

// jointCauses is for a rollout that no single edit explains. Either several edits have the same effect,
// and all edits are returned, or the machines were outdated before the change, and none is. Asking the
// controller without the existing machines tells these cases apart.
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

// orphansMachines reports whether a MachineDeployment's new selector no longer matches its Machines.
func (change *standaloneChange) orphansMachines() bool {
	if change.new.GroupKind() != model.MachineDeploymentKind || Equal(change.old.Get("spec", "selector"), change.new.Get("spec", "selector")) {
		return false
	}
	old, _ := objectData(change.old) // The comparison reports an object that cannot be read.
	orphans, err := engine.MachineDeployments{}.Strands(old, change.newData())
	return err == nil && orphans
}
