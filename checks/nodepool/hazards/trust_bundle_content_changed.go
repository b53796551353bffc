package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var trustBundleContentChanged = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/trust-bundle-content-changed", Severity: model.Warning,
	Title:  "The trust bundle was edited in place: nodes keep the old one",
	Why:    "Only the trust bundle's name affects rollouts. New certificates under the same name do not reach existing nodes. Operators that set the annotation nodePoolConfigHashVersion to v2 hash the content, so the next change to the bundle rolls nodes there.",
	Fix:    "Create a ConfigMap with a new name and set it in the HostedCluster's spec.additionalTrustBundle.name.",
	Source: "HyperShift token secret key additional-trust-bundle-hash",
	Fails:  contentExample(trustBundleHead + "data: {ca-bundle.crt: edited}\n"),
	Passes: contentExample(trustBundleHead + "data: {ca-bundle.crt: test-ca-bundle}\n"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	checkContent(p, out, hashedContent{
		key: "additional-trust-bundle-hash", description: "trust bundle", nameIn: payload.Cluster.TrustBundle, affectsPoolHash: nodepool.ContentCounts,
		hash: func(name string) (string, *model.Object, bool) {
			o, ok := p.Snapshot.Get(nodepool.ConfigMapKind, p.Namespace, name)
			if !ok {
				return "", nil, false
			}
			v := o.Get("data", "ca-bundle.crt")
			return payload.Sum(v.Text()).String(), o, v.Present()
		},
	})
}}
