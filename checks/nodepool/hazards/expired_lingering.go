package hazards

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// lingeringTime is how long an expired token may stay before it is odd; the
// ignition server deletes it when it next looks at the secret.
const lingeringTime = 12 * time.Hour

var expiredLingering = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/expired-lingering", Severity: model.Info,
	Title:  "An expired token has not been deleted",
	Why:    "The ignition server deletes an expired token on its next check, which can take one rotation period. A token that remains after twelve hours means that the server is not cleaning up.",
	Fix:    "If the token remains, check the hosted cluster's ignition server.",
	Source: "HyperShift token rotation: deletion at the next event after the expiry",
	Fails: example("", sampleSettled+
		secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z", "ignition-token-expiration-timestamp: 2026-09-20T08:00:00Z")),
	Passes: example("", sampleSettled+
		secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z", "ignition-token-expiration-timestamp: 2026-09-20T12:00:00Z")),
}, Check: unlessEnded(func(p *nodepool.Pool, out *model.Sink) {
	for _, s := range p.Secrets {
		if !s.Expired(p.Timer().NowFor(s.Expires)) || effective(p, s) {
			continue
		}
		out.Report(lingering(p, s))
	}
	skipSecrets(p, out)
})}

func lingering(p *nodepool.Pool, s *nodepool.Secret) model.Finding {
	if s.Expires.IsZero() {
		return about(p, s, expiryOf(s), "the token still exists, and its unreadable expiry counts as expired")
	}

	over := p.Timer().Age(s.Expires, span)
	f := about(p, s, expiryOf(s), fmt.Sprintf("the token expired %s ago and still exists; this is normal for up to one rotation period", over))
	if p.Timer().Passed(s.Expires.Add(lingeringTime)) {
		f.Severity = model.Warning
		f.Message = fmt.Sprintf("the token expired %s ago and still exists: the ignition server does not delete expired tokens", over)
	}
	return f
}
