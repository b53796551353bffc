package hazards

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var controlPlaneImageRollout = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/control-plane-image-rollout", Severity: model.Warning,
	Title:  "A control plane update rolls nodes of a pool whose release did not change",
	Why:    "With an HTTPS proxy the static pod on the nodes runs the control plane operator's image. Its update changes the payload, so an update of the control plane alone reaches every node.",
	Fix:    "Plan for node replacement when you update the control plane. An operator that defers management-side changes avoids it.",
	Source: "HyperShift, CNTRLPLANE-3952",
	Fails:  managementExample("A", cpoHash1, cpoPayload1, cpoHash2, cpoPayload2),
	Passes: managementExample("A", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.Ended() || p.Outdated != nodepool.Yes { // it is deleted or unsupported, or no rollout is due
		return
	}
	if !controlPlaneImageOnly(p) {
		return
	}

	versions := p.Versions
	keepsRelease := versions.Requested.Set() && versions.Requested.Value == versions.Completed.Value
	clusterVersion := nodepool.ClusterRelease(p)
	switch {
	case p.HostedCluster == nil:
		out.Skip(missingCluster(p))
	case keepsRelease && clusterUpdated(p, clusterVersion):
		out.Report(markAssumed(p, newFinding(p, p.Object, p.Object.Get("spec", "release", "image"), fmt.Sprintf(
			"the update of HostedCluster %s to %s rolls the nodes although the pool stays at %s: %s",
			p.ClusterName, clusterVersion, versions.Requested.Value, strings.Join(lists.Map(p.Payload.Difference, nodepool.ChangeText), "; ")))))
	}
}}

// clusterUpdated reports whether the HostedCluster was upgraded since its creation, or runs another
// release than the pool.
func clusterUpdated(p *nodepool.Pool, version string) bool {
	history := p.HostedCluster.Get("status", "version", "history").Items()
	runsOtherRelease := version != "" && version != p.Versions.Requested.Value
	return len(history) > 1 || runsOtherRelease
}

// controlPlaneImageOnly reports whether the payloads differ only in the image of the control plane
// operator's container.
func controlPlaneImageOnly(p *nodepool.Pool) bool {
	if !managementOnly(p) {
		return false
	}

	for _, c := range p.Payload.Difference {
		for _, f := range c.Files {
			if f.Container != "kubernetes-default-proxy" {
				return false
			}
		}
	}
	return true
}
