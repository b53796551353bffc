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

// operatorGracePeriod is how long HyperShift gets to react to an edit of a HostedCluster or ConfigMap.
// A NodePool does not record which version of them it was reconciled with.
const operatorGracePeriod = 30 * time.Second

// traceNodePools records, for each NodePool, the first reason why an edit has not reached it.
func (t *poll) traceNodePools(ctx context.Context, list []Pool) error {
	if err := t.fetch(ctx, lists.FlatMap(list, configMapsOf)); err != nil {
		return err
	}
	for _, p := range list {
		switch {
		case conditions.IsDeleting(p.Object):
		case poolspec.PauseOf(p.Object, nil, t.input.Now).Active(): // the reconcile of a paused pool never finishes
			t.record(p, markPaused(firstDelay(observedGenerationDelay(p.Object), updateDelay(p), t.hostedClusterDelay(p), t.configMapDelay(p))))
		default:
			t.record(p, observedGenerationDelay(p.Object), t.hostedClusterDelay(p), t.configMapDelay(p), reconcileDelay(p))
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

func (t *poll) configMapDelay(p Pool) Delay {
	for _, ref := range configMapsOf(p) {
		if o := t.fetched[ref]; o != nil {
			if d := t.operatorGraceDelay(o, t.editedAt(o)); d.Stage != Arrived {
				return d
			}
		}
	}
	return Delay{}
}

// operatorGraceDelay returns a delay until operatorGracePeriod has passed since the edit of an object.
func (t *poll) operatorGraceDelay(o *model.Object, editedAt time.Time) Delay {
	if t.input.Now.Sub(editedAt) >= operatorGracePeriod {
		return Delay{}
	}
	return newGracePeriodDelay(operatorGracePeriod, o, "it was just edited; waiting up to %s for the HyperShift operator to start a rollout", operatorGracePeriod)
}

// UpdateTypes are the conditions in which the operator compares the machines with the spec.
var UpdateTypes = []string{nodepool.UpdatingConfig, nodepool.UpdatingVersion, nodepool.UpdatingTemplate}

// updateDelay is the delay of an update that the operator has noted, and may not have begun.
func updateDelay(p Pool) Delay {
	for _, name := range UpdateTypes {
		if c := conditions.Of(p.Object).Get(name); c.True() {
			return newDelay(Underway, p.Object, c.Reason, "%s", conditions.Quote(c))
		}
	}
	return Delay{}
}

// reconcileDelay detects a reconcile that ended before it compared the machines with the edit. The
// operator sets these conditions late in a reconcile.
func reconcileDelay(p Pool) Delay {
	for _, name := range UpdateTypes {
		if c := conditions.Of(p.Object).Get(name); c.ObservedGeneration > 0 && c.ObservedGeneration < generation(p.Object) {
			return newDelay(Underway, p.Object, "NotReconciled", "the HyperShift operator has not finished reconciling generation %d", generation(p.Object))
		}
	}
	return Delay{}
}
