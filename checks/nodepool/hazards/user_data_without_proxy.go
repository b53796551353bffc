package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var userDataWithoutProxy = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/user-data-without-proxy", Severity: model.Warning,
	Title:  "The cluster uses a proxy that is missing from the user-data",
	Why:    "A machine fetches its configuration before anything is installed on it. If its user-data does not configure the proxy, it cannot reach the ignition server.",
	Fix:    "Roll the pool once so that the operator creates new user-data.",
	Source: "HyperShift, OCPBUGS-36230",
	Fails:  example("", sampleCluster+sampleSettled+freshUserData, "  platform: {type: Azure}\n---\n", proxiedCluster),
	Passes: example("", sampleCluster+sampleSettled+freshUserData),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	switch {
	case p.Ended(): // rules skip a deleted or unsupported pool
	case p.HostedCluster == nil:
		if p.Params.Payloads {
			out.Skip(missingCluster(p))
		}
	case payload.NewCluster(p.HostedCluster).HasProxy():
		for _, u := range readableUserData(p, out) {
			if !u.Proxy {
				out.Report(secretFinding(p, u.Secret, u.Secret.Object.Get("metadata", "name"),
					"HostedCluster "+p.ClusterName+" has a proxy, but the ignition config in "+u.Secret.Name+" does not: machines behind the proxy cannot fetch their configuration"))
			}
		}
	}
}}
