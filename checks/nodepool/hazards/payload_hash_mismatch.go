package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var payloadHashMismatch = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/payload-hash-mismatch", Severity: model.Warning,
	Title:  "A payload does not match the hash in its secret's name",
	Why:    "The hash covers the payload, the release, the pull secret and trust bundle names, and the cluster configuration. If no known formula reproduces it, one of these changed after the secret was created, the operator build is unknown, or the payload was edited.",
	Fix:    "Check whether the cluster's pull secret, trust bundle or configuration changed after the secret was created. Roll the pool if the payload was edited.",
	Source: "HyperShift calculation of the payload hash",
	Fails:  payloadExample("c3481e6f", userPayload),
	Passes: payloadExample(userHash, userPayload),
}, Check: unlessEnded(func(p *nodepool.Pool, out *model.Sink) {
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
				examined.Why+": another operator build, or the names or the cluster configuration have changed since"))
		}
	}

	if !anyReadable {
		noteMissingPayloads(p, out)
	}
})}
