package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var unsupportedGeneration = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/unsupported-generation", Severity: model.Warning,
	Title:  "The pool's operator architecture is not supported",
	Why:    "IgnitionPayload objects replace token secrets in a later architecture. The states and rules of this tool do not apply there.",
	Fix:    "Use a newer release of this tool.",
	Source: "HyperShift enhancement on IgnitionPayload",
	Fails: example("", samplePool+`apiVersion: hypershift.openshift.io/v1beta1
kind: IgnitionPayload
metadata: {name: workers, namespace: clusters-demo}
`),
	Passes: example("", samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.State == nodepool.Unsupported {
		out.Report(newFinding(p, p.Object, model.Value{}, "the state cannot be determined: "+p.Operator.Basis))
	}
}}
