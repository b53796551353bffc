package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var expiryOnEffective = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/expiry-on-effective", Severity: model.Warning,
	Title: "The token Secret that a NodePool uses is set to expire",
	Why: "New HyperShift machines need the pool's token Secret to download their ignition payload from the ignition server. " +
		"The HyperShift operator normally removes an expiry annotation from this Secret at the next reconcile. " +
		"If the operator is not reconciling the NodePool, the ignition server deletes the Secret when it expires, and new machines can no longer boot.",
	Fix:    "You do not need to do anything if the annotation is only minutes old. Otherwise unpause the NodePool, or fix the condition that blocks the operator.",
	Source: "NodePool Rollout State Machine, cleanupOutdated()",
	Fails: example("", sampleSettled, "last-token-generation-time: 2026-09-20T08:00:00Z",
		"last-token-generation-time: 2026-09-20T08:00:00Z\n      hypershift.openshift.io/ignition-token-expiration-timestamp: 2026-09-20T12:00:00Z"),
	Passes: example("", sampleSettled),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	s, ok := effectiveToken(p, out)
	if !ok || !s.HasExpiry {
		return
	}

	message := "the token Secret that new machines need to boot is set to expire"
	blocking := p.Conditions.Blocking()
	switch {
	case p.Paused():
		message += ", and the HyperShift operator does not remove the expiry annotation while the pool is paused"
	case len(blocking) > 0:
		message += ", and the failing condition " + blocking[0].Type + " prevents the HyperShift operator from removing the expiry annotation"
	default:
		message += ", but the HyperShift operator will remove the expiry annotation at its next reconcile, so you need to act only if this finding persists"
	}
	out.Report(markAssumed(p, secretFinding(p, s, expiryAnnotation(s), message)))
}}
