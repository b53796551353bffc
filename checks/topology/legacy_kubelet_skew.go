package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var legacyKubelet = Rule{Meta: model.Meta{
	ID: "pin/legacy-kubelet-skew", Severity: model.Warning, ChecksSkew: true,
	Title: "A kubelet older than v1.25 is three minor versions behind the control plane",
	Why: "Cluster API lets a worker pool fall three minor versions behind the control plane, for example if the pool is pinned to its own version or its upgrade is deferred. " +
		"For kubelets older than v1.25, the Kubernetes version skew policy allows only two minor versions. Cluster API accepts the change, but Kubernetes does not support the result.",
	Fix:    "Upgrade the pool before you raise spec.topology.version: raise its pinned version, or remove the annotation that defers its upgrade.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.27.6", "md-0@v1.24.9"), cluster("v1.26.9", "md-0@v1.24.9")),
	Passes: updateExample(cluster("v1.26.9", "md-0@v1.24.9"), cluster("v1.25.9", "md-0@v1.24.9")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	heldVersion := c.heldVersion(p)
	skew := version.Skew(c.To(), heldVersion)
	supported := version.PolicySkew(heldVersion)
	acceptedButUnsupported := supported < skew && skew <= version.MaxSkew
	if !c.isHeldBehind(p) || !acceptedButUnsupported {
		return
	}
	f := c.heldPoolFinding(p, "%s would be at %s, %d minor versions behind the control plane at %s. Cluster API accepts that, but Kubernetes supports a difference of only %d for kubelets older than v1.25", p, c.heldVersionText(p), skew, c.To(), supported)
	out.Report(withAdvice(f, "%s", p.catchUpAdvice(version.MinorOf(c.To().Major(), c.To().Minor()-supported))))
})}
