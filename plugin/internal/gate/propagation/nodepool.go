package propagation

import (
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// operatorTime is how long HyperShift gets to react to an edit of a HostedCluster or
// ConfigMap. A NodePool does not record which version of them it was reconciled with.
const operatorTime = 30 * time.Second

func (t *trace) nodePools(ctx context.Context, list []Pool) error {
	if err := t.fetch(ctx, lists.Concat(list, configMapsOf)); err != nil {
		return err
	}
	for _, p := range list {
		switch {
		case deleting(p.Object):
		case poolspec.PauseOf(p.Object, nil, t.Now).Active(): // its passes end early
			t.record(p, whilePaused(first(unseen(p.Object), updating(p), t.hostedCluster(p), t.configMaps(p))))
		default:
			t.record(p, unseen(p.Object), t.hostedCluster(p), t.configMaps(p), unfinishedPass(p))
		}
	}
	return nil
}

func configMapsOf(p Pool) []model.Reference {
	var out []model.Reference
	for _, field := range []string{"config", "tuningConfig"} {
		for _, ref := range p.Get("spec", field).Items() {
			out = append(out, model.Reference{GroupKind: nodepool.ConfigMapKind, Namespace: p.Namespace, Name: ref.Get("name").Text()})
		}
	}
	return out
}

func (t *trace) configMaps(p Pool) Delay {
	for _, ref := range configMapsOf(p) {
		if o := t.fetched[ref]; o != nil {
			if d := t.operatorHold(o, t.editedAt(o)); d.Stage != Arrived {
				return d
			}
		}
	}
	return Delay{}
}

// operatorHold gives the operator its time after an edit of an object.
func (t *trace) operatorHold(o *model.Object, edited time.Time) Delay {
	if t.Now.Sub(edited) >= operatorTime {
		return Delay{}
	}
	return hold(operatorTime, o, "it was just written; the operator gets %s to start a rollout", operatorTime)
}

// updateTypes are the conditions in which the operator compares the machines with the spec.
var updateTypes = []string{nodepool.UpdatingConfig, nodepool.UpdatingVersion, nodepool.UpdatingTemplate}

// updating is the delay of an update that the operator has noted, and may not have begun.
func updating(p Pool) Delay {
	for _, name := range updateTypes {
		if c := conditions.Of(p.Object).Get(name); c.True() {
			return delay(Underway, p.Object, c.Reason, "%s", conditions.Quote(c))
		}
	}
	return Delay{}
}

// unfinishedPass finds a reconcile that ended before it compared the machines with the
// edit. The operator sets these conditions late in a pass.
func unfinishedPass(p Pool) Delay {
	for _, name := range updateTypes {
		if c := conditions.Of(p.Object).Get(name); c.ObservedGeneration > 0 && c.ObservedGeneration < generation(p.Object) {
			return delay(Underway, p.Object, "NotReconciled", "the operator has not finished reconciling generation %d", generation(p.Object))
		}
	}
	return Delay{}
}
