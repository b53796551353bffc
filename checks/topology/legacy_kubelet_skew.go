package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var legacyKubelet = Rule{Meta: model.Meta{
	ID: "pin/legacy-kubelet-skew", Severity: model.Warning,
	Title:  "A kubelet below 1.25 is three minors behind",
	Why:    "Cluster API allows three minors for every kubelet; the policy of Kubernetes allows kubelets below 1.25 only two.",
	Fix:    "Raise the pin before the topology version.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.27.6", "md-0@v1.24.9"), cluster("v1.26.9", "md-0@v1.24.9")),
	Passes: update(cluster("v1.26.9", "md-0@v1.24.9"), cluster("v1.25.9", "md-0@v1.24.9")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	at := c.heldAt(p)
	skew, supported := version.Skew(c.To(), at), version.PolicySkew(at)
	acceptedButUnsupported := supported < skew && skew <= version.MaxSkew
	if !c.behind(p) || !acceptedButUnsupported {
		return
	}
	f := c.findHeld(p, "%s is held at %s, %d minors behind %s: Cluster API accepts it, Kubernetes supports only %d for kubelets below 1.25", p, at, skew, c.To(), supported)
	out.Report(fix(f, "%s", p.catchUp(version.MinorOf(c.To().Major(), c.To().Minor()-supported))))
})}
