package propagation

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

var hostedPlaneKind = model.GroupKind{Group: nodepool.NodePoolKind.Group, Kind: "HostedControlPlane"}

// validations stop the operator's pass over a HostedCluster while they are False.
var validations = []string{"ValidConfiguration", "SupportedHostedCluster", "ValidReleaseImage"}

// hostedCluster follows an edit through the HostedCluster and its HostedControlPlane, whose
// operator writes part of the nodes' configuration.
func (t *trace) hostedCluster(p Pool) Delay {
	hc, ok := t.Snapshot.Get(nodepool.HostedClusterKind, p.Namespace, p.Cluster)
	if !ok || deleting(hc) {
		return Delay{}
	}
	plane, _ := t.Snapshot.Get(hostedPlaneKind, nodepool.ControlPlaneNamespace(p.Namespace, p.Cluster), p.Cluster)
	if d := first(unseen(hc), refused(hc), unfinishedHostedPass(hc), unseen(plane), upgrading(hc)); d.Stage != Arrived {
		t.lastBusy[hc.Reference()] = t.Now
		return d
	}
	if generation(hc) <= 1 {
		return Delay{}
	}
	// A pool can only react once the edit has come this far, however long that took.
	since := t.editedAt(hc)
	if busy := t.lastBusy[hc.Reference()]; busy.After(since) {
		since = busy
	}
	return t.operatorHold(hc, since)
}

// refused is the delay of an edit that the operator does not take.
func refused(hc *model.Object) Delay {
	if generation(hc) <= 1 {
		return Delay{}
	}
	for _, c := range conditions.Of(hc) {
		outdated := c.ObservedGeneration > 0 && c.ObservedGeneration < generation(hc)
		if c.False() && !outdated && refuses(hc, c) {
			return delay(Failed, hc, c.Reason, "%s", conditions.Quote(c))
		}
	}
	return Delay{}
}

// refuses reports whether a False condition keeps the latest edit from the pools.
func refuses(hc *model.Object, c conditions.Condition) bool {
	switch c.Type {
	case "Progressing":
		return c.Reason == "Blocked" && releasePending(hc)
	case "ReconciliationSucceeded":
		// Any step of a pass can fail, so only a failure that came with the edit counts.
		after := c.Changed.Sub(conditions.Edited(hc, "spec"))
		return after >= -time.Second && after < backlogTime
	}
	return slices.Contains(validations, c.Type)
}

// unfinishedHostedPass finds a pass that has begun. The operator writes most conditions before
// it updates the HostedControlPlane, and this one at the end.
func unfinishedHostedPass(hc *model.Object) Delay {
	c := conditions.Of(hc).Get("ReconciliationSucceeded")
	if c.ObservedGeneration == 0 || c.ObservedGeneration >= generation(hc) {
		return Delay{}
	}
	return delay(Unseen, hc, "NotReconciled", "the operator has not finished reconciling generation %d", generation(hc))
}

func versionHistory(hc *model.Object) []model.Value {
	if history := hc.Get("status", "controlPlaneVersion", "history").Items(); len(history) > 0 {
		return history
	}
	return hc.Get("status", "version", "history").Items()
}

// releasePending reports whether the control plane has yet to begin with the release of the
// spec. The status can have a digest where the spec has a tag. Only the operator can compare those.
func releasePending(hc *model.Object) bool {
	version := hc.Get("status", "version")
	want := hc.Get("spec", "release", "image").Text()
	have := cmp.Or(version.Get("desired", "image").Text(), version.Follow("history[0].image").Text())
	switch {
	case have == "" || have == want:
		return false
	case !strings.Contains(have, "@") || strings.Contains(want, "@"):
		return true
	}
	c := conditions.Of(hc).Get("Progressing")
	return c.True() || c.Reason == "Blocked"
}

// upgrading is the delay of a control plane that moves to another release. The new
// release can change the nodes' configuration until it is rolled out.
func upgrading(hc *model.Object) Delay {
	history := versionHistory(hc)
	progressing := conditions.Of(hc).Get("Progressing")
	switch {
	case len(history) >= 2 && history[0].Get("state").Text() == "Partial":
	case releasePending(hc):
	case progressing.True() && len(history) > 0 && history[0].Get("state").Text() == "Completed":
	default:
		return Delay{}
	}
	return delay(Underway, hc, "Upgrading", "its control plane is being upgraded, which can roll the pool")
}
