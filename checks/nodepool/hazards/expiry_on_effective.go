package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var expiryOnEffective = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/expiry-on-effective", Severity: model.Warning,
	Title:  "The token secret in use has an expiry annotation",
	Why:    "The next reconcile removes the annotation. If it remains, the operator is not reconciling this pool, and the ignition server deletes the token when it expires.",
	Fix:    "No action is needed if the annotation is only minutes old. Otherwise unpause the pool or fix the condition that blocks the operator.",
	Source: "NodePool Rollout State Machine, cleanupOutdated()",
	Fails: example("", sampleSettled, "last-token-generation-time: 2026-09-20T08:00:00Z",
		"last-token-generation-time: 2026-09-20T08:00:00Z\n      hypershift.openshift.io/ignition-token-expiration-timestamp: 2026-09-20T12:00:00Z"),
	Passes: example("", sampleSettled),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	s, ok := effectiveToken(p, out)
	if !ok || !s.Marked {
		return
	}

	message := "the token of the effective payload is marked to expire; the next reconcile removes the expiry annotation"
	switch blocking := p.Conditions.Blocking(); {
	case p.Paused():
		message = "the token of the effective payload is marked to expire, and the annotation is not removed while the pool is paused"
	case len(blocking) > 0:
		message = "the token of the effective payload is marked to expire, and condition " + blocking[0].Type + " prevents the operator from removing the annotation"
	}
	out.Report(markAssumed(p, secretFinding(p, s, expiryAnnotation(s), message)))
}}
