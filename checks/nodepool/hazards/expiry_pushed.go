package hazards

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var expiryPushed = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/expiry-pushed", Severity: model.Warning,
	Title: "The HyperShift operator keeps postponing the expiry of old token Secrets",
	Why: "After a rollout starts, the HyperShift operator sets the token Secret of the nodes' old ignition payload to expire in two hours. " +
		"Some versions of the operator write this expiry annotation again on every reconcile. " +
		"The expiry then always lies two hours ahead, so old token Secrets are never deleted and accumulate.",
	Fix:    "Upgrade the HyperShift operator. Before you delete an old Secret by hand, check that this is safe: kubectl rollout-pin explain secret/NAME -n NAMESPACE.",
	Source: "HyperShift, OCPBUGS-54431",
	Fails: example("", sampleSettled+
		secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z", "ignition-token-expiration-timestamp: 2026-09-20T12:30:00Z")+
		secretItem("token-workers-7419af7f", "2026-08-02T09:00:00Z", "ignition-token-expiration-timestamp: 2026-09-20T12:29:30Z")),
	Passes: example("", sampleSettled+
		secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z", "ignition-token-expiration-timestamp: 2026-09-20T12:30:00Z")+
		secretItem("token-workers-7419af7f", "2026-08-02T09:00:00Z", "ignition-token-expiration-timestamp: 2026-09-20T11:00:00Z")),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	postponed := postponedTokens(p)
	if len(postponed) < 2 {
		noteMissingSecrets(p, out)
		return
	}

	f := newFinding(p, postponed[0].Object, expiryAnnotation(postponed[0]), fmt.Sprintf(
		"%d old token Secrets are never deleted, because the HyperShift operator moves their expiry two hours ahead on every reconcile; upgrade the operator", len(postponed)))
	for _, s := range postponed {
		f.Related = append(f.Related, relatedAt(s.Object, expiryAnnotation(s), s.Name, "expires at "+s.Expires.Format(time.RFC3339)))
	}
	out.Report(f)
})}

// postponedTokens returns the old tokens whose expiry annotation appears to have been written within
// the last minute. One such token is normal: it may just have been retired.
func postponedTokens(p *nodepool.Pool) []*nodepool.Secret {
	var out []*nodepool.Secret
	for _, s := range p.Secrets {
		if !s.HasExpiry || isMaintainedByOperator(p, s) {
			continue
		}
		if s.Expires.IsZero() || s.Created.IsZero() {
			continue
		}

		timer := p.Timer()
		annotatedAt := s.Expires.Add(-tokenExpiryDelay)
		justAnnotated := timer.Reached(annotatedAt.Add(-time.Minute)) && !timer.Passed(annotatedAt.Add(time.Minute))
		if justAnnotated && timer.Passed(s.Created.Add(tokenLifetime)) {
			out = append(out, s)
		}
	}
	return out
}
