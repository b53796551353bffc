package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var userDataWithoutProxy = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/user-data-without-proxy", Severity: model.Warning,
	Title: "A HostedCluster uses a proxy, but the user data that its machines boot from does not",
	Why: "A new HyperShift machine downloads its ignition payload from the ignition server, using only the settings in its user data Secret. " +
		"If that Secret lacks the HostedCluster's proxy, a machine behind the proxy cannot reach the server, and never joins the cluster.",
	Fix:    "Roll the NodePool once by changing its configuration or release, so that the HyperShift operator creates a new user data Secret.",
	Source: "HyperShift, OCPBUGS-36230",
	Fails:  example("", sampleCluster+sampleSettled+freshUserData, "  platform: {type: Azure}\n---\n", proxiedCluster),
	Passes: example("", sampleCluster+sampleSettled+freshUserData),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	switch {
	case p.IsDeletingOrUnsupported(): // nothing to check
	case p.HostedCluster == nil:
		if p.Params.Payloads {
			out.Skip(missingCluster(p))
		}
	case payload.NewCluster(p.HostedCluster).HasProxy():
		for _, u := range readableUserData(p, out) {
			if !u.Proxy {
				out.Report(secretFinding(p, u.Secret, u.Secret.Object.Get("metadata", "name"),
					"HostedCluster "+p.ClusterName+" has a proxy, but the user data in Secret "+u.Secret.Name+" does not use it, so machines behind the proxy cannot download their payload"))
			}
		}
	}
}}
