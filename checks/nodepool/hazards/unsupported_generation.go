package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var unsupportedGeneration = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/unsupported-generation", Severity: model.Warning,
	Title: "The plugin does not support the design of this HyperShift operator",
	Why: "The input has IgnitionPayload objects. A HyperShift enhancement proposal introduces these objects to replace the token Secrets that a NodePool's machines boot with. " +
		"No HyperShift release that the plugin knows turns that design on, so the plugin cannot tell which Secrets such a NodePool needs, or what the operator will do next.",
	Fix:    "Check whether a newer release of rollout-pin supports your operator. Until then, do not delete any Secret of the NodePool by hand.",
	Source: "HyperShift enhancement on IgnitionPayload",
	Fails: example("", samplePool+`apiVersion: hypershift.openshift.io/v1beta1
kind: IgnitionPayload
metadata: {name: workers, namespace: clusters-demo}
`),
	Passes: example("", samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.State == nodepool.Unsupported {
		out.Report(newFinding(p, p.Object, model.Value{}, "explain cannot tell which Secrets the pool needs, because the plugin does not support this HyperShift operator: "+p.Operator.Basis))
	}
}}
