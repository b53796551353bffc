package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/content"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var trustBundleContentChanged = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/trust-bundle-content-changed", Severity: model.Warning,
	Title: "The trust bundle of a HostedCluster was edited in place, so existing nodes keep the old certificates",
	Why: "The HyperShift operator starts a rollout when the name of the trust bundle's ConfigMap changes, but not when its content changes. " +
		"New certificates under the same name therefore do not reach existing nodes. " +
		"The pool's token Secret also keeps the hash of the old content, so the ignition server cannot generate the payload after its next restart.",
	Fix:    "To deliver the new certificates, copy them to a ConfigMap with a new name, and set that name in the HostedCluster's spec.additionalTrustBundle.name. This rolls every NodePool of the cluster.",
	Source: "HyperShift token secret key additional-trust-bundle-hash",
	Fails:  contentExample(trustBundleHead + "data: {ca-bundle.crt: edited}\n"),
	Passes: contentExample(trustBundleHead + "data: {ca-bundle.crt: test-ca-bundle}\n"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	checkContent(p, out, hashedContent{kind: content.TrustBundle})
}}
