package hazards

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// expiredTokenGracePeriod is how long an expired token may remain before that is a warning. The
// ignition server deletes it only when it next processes the Secret.
const expiredTokenGracePeriod = 12 * time.Hour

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
		if !s.Expired(p.Timer().NowFor(s.Expires)) || isEffective(p, s) {
			continue
		}
		out.Report(lingeringTokenFinding(p, s))
	}
	noteMissingSecrets(p, out)
})}

func lingeringTokenFinding(p *nodepool.Pool, s *nodepool.Secret) model.Finding {
	if s.Expires.IsZero() {
		return secretFinding(p, s, expiryAnnotation(s), "the token still exists, and its unreadable expiry counts as expired")
	}

	expiredFor := p.Timer().Age(s.Expires, formatDuration)
	f := secretFinding(p, s, expiryAnnotation(s), fmt.Sprintf("the token expired %s ago and still exists; this is normal for up to one rotation period", expiredFor))
	if p.Timer().Passed(s.Expires.Add(expiredTokenGracePeriod)) {
		f.Severity = model.Warning
		f.Message = fmt.Sprintf("the token expired %s ago and still exists: the ignition server does not delete expired tokens", expiredFor)
	}
	return f
}
