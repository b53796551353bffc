package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var trustBundleContentChanged = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/trust-bundle-content-changed", Severity: model.Warning,
	Title: "The trust bundle of a HostedCluster was edited in place, so existing nodes keep the old certificates",
	Why: "The HyperShift operator starts a rollout when the name of the trust bundle's ConfigMap changes, but not when its content changes. " +
		"New certificates under the same name therefore do not reach existing nodes. " +
		"The exception is a NodePool whose annotation nodePoolConfigHashVersion is v2: for such a pool, the operator compares the content too, so the next edit of the bundle rolls the nodes.",
	Fix:    "To deliver the new certificates, copy them to a ConfigMap with a new name, and set that name in the HostedCluster's spec.additionalTrustBundle.name. This rolls every NodePool of the cluster.",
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
