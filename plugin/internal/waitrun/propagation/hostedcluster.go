package propagation

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

var hostedControlPlaneKind = model.GroupKind{Group: model.NodePoolKind.Group, Kind: "HostedControlPlane"}

// validationConditions stop the operator's reconcile of a HostedCluster while they are False.
var validationConditions = []string{"ValidConfiguration", "SupportedHostedCluster", "ValidReleaseImage"}

// hostedClusterDelay says why an edit of a NodePool's HostedCluster has not reached the pool. The edit
// also passes through the HostedControlPlane, whose operator writes part of the nodes' configuration.
func (t *poll) hostedClusterDelay(p Pool) Delay {
	hc, ok := t.input.Snapshot.Get(nodepool.HostedClusterKind, p.Namespace, p.Cluster)
	if !ok || conditions.IsDeleting(hc) {
		return Delay{}
	}
	controlPlane, _ := t.input.Snapshot.Get(hostedControlPlaneKind, hosted.ControlPlaneNamespace(p.Namespace, p.Cluster), p.Cluster)
	d := firstDelay( // in the order in which an edit travels
		observedGenerationDelay(hc),
		refusalDelay(hc),
		hostedReconcileDelay(hc),
		observedGenerationDelay(controlPlane),
		upgradeDelay(hc),
	)
	if d.Stage != Arrived {
		t.tracer.lastBusy[hc.Reference()] = t.input.Now
		return d
	}
	if wasNeverEdited(hc) {
		return Delay{}
	}
	// A NodePool does not record which version of its HostedCluster it has seen, so the operator gets a fixed
	// time to start a rollout. That time begins when it was last busy with the HostedCluster.
	since := t.editedAt(hc)
	since = timestamps.Latest(since, t.tracer.lastBusy[hc.Reference()])
	return t.operatorGraceDelay(hc, since)
}

// refusalDelay returns a failure if a condition shows that the operator rejects the latest edit.
func refusalDelay(hc *model.Object) Delay {
	if wasNeverEdited(hc) {
		return Delay{}
	}
	for _, c := range conditions.Of(hc) {
		outdated := c.ObservedGeneration > 0 && c.ObservedGeneration < generation(hc)
		if c.False() && !outdated && blocksEdit(hc, c) {
			return newDelay(Failed, hc, c.Reason, "%s", conditions.Quote(c))
		}
	}
	return Delay{}
}

// blocksEdit reports whether a False condition keeps the latest edit from the pools.
func blocksEdit(hc *model.Object, c conditions.Condition) bool {
	switch c.Type {
	case "Progressing":
		return c.Reason == "Blocked" && releasePending(hc)
	case "ReconciliationSucceeded":
		// Any step of a reconcile can fail, so only a failure that began with the edit counts.
		after := c.Changed.Sub(conditions.FieldEditedAt(hc, "spec"))
		return after >= -time.Second && after < reconcileTimeout
	}
	return slices.Contains(validationConditions, c.Type)
}

// hostedReconcileDelay detects an unfinished reconcile. The operator writes most conditions before it
// updates the HostedControlPlane, and ReconciliationSucceeded at the end.
func hostedReconcileDelay(hc *model.Object) Delay {
	c := conditions.Of(hc).Get("ReconciliationSucceeded")
	if c.ObservedGeneration == 0 || c.ObservedGeneration >= generation(hc) {
		return Delay{}
	}
	return newDelay(Unseen, hc, "NotReconciled", "the HyperShift operator has not finished reconciling generation %d", generation(hc))
}

// versionHistory lists the releases of the control plane, the newest first. The oldest is its installation.
func versionHistory(hc *model.Object) []model.Value {
	if history := hc.Get("status", "controlPlaneVersion", "history").Items(); len(history) > 0 {
		return history
	}
	return hc.Get("status", "version", "history").Items()
}

// releasePending reports whether the control plane has yet to start on the release in the spec. If the
// status has a digest where the spec has a tag, only the operator's Progressing condition tells.
func releasePending(hc *model.Object) bool {
	version := hc.Get("status", "version")
	want := hc.Get("spec", "release", "image").Text()
	have := cmp.Or(version.Get("desired", "image").Text(), version.Follow("history[0].image").Text())
	tagWasResolved := strings.Contains(have, "@") && !strings.Contains(want, "@")
	switch {
	case have == "" || have == want:
		return false
	case !tagWasResolved:
		return true
	}
	c := conditions.Of(hc).Get("Progressing")
	return c.True() || c.Reason == "Blocked"
}

// upgradeDelay is the delay of a control plane that moves to another release. The new release can
// change the nodes' configuration until it is rolled out.
func upgradeDelay(hc *model.Object) Delay {
	history := versionHistory(hc)
	progressing := conditions.Of(hc).Get("Progressing")
	isUpgrading := len(history) >= 2 && history[0].Get("state").Text() == "Partial"
	beginsUpgrade := progressing.True() && len(history) > 0 && history[0].Get("state").Text() == "Completed"
	if !isUpgrading && !releasePending(hc) && !beginsUpgrade {
		return Delay{}
	}
	return newDelay(Underway, hc, "Upgrading", "its control plane is being upgraded, which can roll the pool")
}

func wasNeverEdited(o *model.Object) bool { return generation(o) <= 1 }
