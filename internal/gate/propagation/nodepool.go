package propagation

import (
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// operatorTime is how long HyperShift gets to react to an edit of a HostedCluster or
// ConfigMap. A NodePool does not record which version of them it was reconciled with.
const operatorTime = 30 * time.Second

var hostedPlaneKind = checks.GroupKind{Group: nodepool.NodePoolKind.Group, Kind: "HostedControlPlane"}

func (t *trace) nodePools(ctx context.Context, list []Pool) error {
	if err := t.fetch(ctx, lists.Concat(list, configMapsOf)); err != nil {
		return err
	}
	for _, p := range list {
		if !deleting(p.Object) {
			t.record(p, unseen(p.Object), t.hostedCluster(p), t.configMaps(p), unfinishedPass(p))
		}
	}
	return nil
}

func configMapsOf(p Pool) []checks.Reference {
	var out []checks.Reference
	for _, field := range []string{"config", "tuningConfig"} {
		for _, ref := range p.Get("spec", field).Items() {
			out = append(out, checks.Reference{GroupKind: nodepool.ConfigMapKind, Namespace: p.Namespace, Name: ref.Get("name").Text()})
		}
	}
	return out
}

// hostedCluster follows an edit through the HostedCluster and its HostedControlPlane, whose
// operator writes part of the nodes' configuration.
func (t *trace) hostedCluster(p Pool) Delay {
	hc, ok := t.Snapshot.Get(nodepool.HostedClusterKind, p.Namespace, p.Cluster)
	if !ok || deleting(hc) {
		return Delay{}
	}
	plane, _ := t.Snapshot.Get(hostedPlaneKind, nodepool.ControlPlaneNamespace(p.Namespace, p.Cluster), p.Cluster)
	var recent Delay
	if generation(hc) > 1 {
		recent = t.justEdited(hc)
	}
	return first(unseen(hc), unseen(plane), recent, upgrading(hc))
}

func (t *trace) configMaps(p Pool) Delay {
	for _, ref := range configMapsOf(p) {
		if o := t.fetched[ref]; o != nil {
			if d := t.justEdited(o); d.Stage != Arrived {
				return d
			}
		}
	}
	return Delay{}
}

func (t *trace) justEdited(o *checks.Object) Delay {
	if t.Now.Sub(t.editedAt(o)) >= operatorTime {
		return Delay{}
	}
	return delay(Unseen, o, "JustEdited", "it was just written; the operator gets %s to start a rollout", operatorTime)
}

// upgrading is the delay of a control plane that moves to another release. The new
// release can change the nodes' configuration until it is rolled out.
func upgrading(hc *checks.Object) Delay {
	history := hc.Get("status", "controlPlaneVersion", "history").Items()
	if len(history) == 0 {
		history = hc.Get("status", "version", "history").Items()
	}
	if len(history) < 2 || history[0].Get("state").Text() != "Partial" {
		return Delay{}
	}
	return delay(Underway, hc, "Upgrading", "its control plane is being upgraded, which can roll the pool")
}

// unfinishedPass finds a reconcile that ended before it compared the machines with the
// edit. The operator sets these conditions late in a pass.
func unfinishedPass(p Pool) Delay {
	for _, c := range health.Conditions(p.Object) {
		switch c.Type {
		case nodepool.UpdatingConfig, nodepool.UpdatingVersion, nodepool.UpdatingTemplate:
			if c.ObservedGeneration > 0 && c.ObservedGeneration < generation(p.Object) {
				return delay(Underway, p.Object, "NotReconciled", "the operator has not finished reconciling generation %d", generation(p.Object))
			}
		}
	}
	return Delay{}
}
