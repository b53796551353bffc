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
	Title: "An update of the hosted control plane rolls the nodes of a NodePool whose release did not change",
	Why: "If a HostedCluster uses an HTTPS proxy, every node runs a static pod with the image of the control plane operator. " +
		"An update of the control plane changes that image, and so changes the ignition payload of the nodes. " +
		"The HyperShift operator then rolls all nodes, even if the NodePool stays at its release.",
	Fix:    "Whenever you update the control plane, plan for a rollout of the nodes. From v0.1.87, the HyperShift operator postpones such a change instead.",
	Source: "HyperShift, CNTRLPLANE-3952",
	Fails:  managementExample("A", cpoHash1, cpoPayload1, cpoHash2, cpoPayload2),
	Passes: managementExample("A", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.IsDeletingOrUnsupported() || p.Outdated != nodepool.Yes {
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
			"the update of HostedCluster %s to %s rolls the nodes although the pool stays at %s, because it changes an image in the nodes' payload: %s",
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
	if !onlyOperatorContentDiffers(p) {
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
