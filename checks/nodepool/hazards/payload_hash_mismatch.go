package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var payloadHashMismatch = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/payload-hash-mismatch", Severity: model.Warning,
	Title: "The ignition payload in a token Secret does not match the hash in the Secret's name",
	Why: "HyperShift names a NodePool's token Secret after a hash of the nodes' ignition payload. " +
		"The hash covers the machine configuration in the Secret, the OpenShift release, the names of the pull secret and the trust bundle, and the HostedCluster's configuration. " +
		"The plugin could not reproduce this hash. " +
		"Either one of these inputs changed after the Secret was created, or the plugin does not know your build of the HyperShift operator, or someone edited the Secret.",
	Fix:    "Check whether the HostedCluster's pull secret, trust bundle or configuration changed after the Secret was created. If someone edited the Secret, roll the pool.",
	Source: "HyperShift calculation of the payload hash",
	Fails:  payloadExample("c3481e6f", userPayload),
	Passes: payloadExample(userHash, userPayload),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	anyReadable := false
	for _, examined := range p.Payload.Examined {
		if examined.State != payload.Readable || !p.InUse(examined.Secret) {
			continue
		}

		anyReadable = true
		switch {
		case examined.ClusterMissing && p.Params.Payloads:
			out.Skip(missingCluster(p))
		case examined.Verified == nodepool.No:
			out.Report(secretFinding(p, examined.Secret, examined.Secret.Object.Get("metadata", "name"),
				examined.Why+". Either the HostedCluster's pull secret, trust bundle or configuration has changed since the Secret was created, or this build of the HyperShift operator computes the hash in a way that the plugin does not know"))
		}
	}

	if !anyReadable {
		noteMissingPayloads(p, out)
	}
})}
