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
	Title: "An expired token Secret of a NodePool has not been deleted",
	Why: "A token Secret lets new HyperShift machines download one version of their ignition payload from the ignition server. " +
		"The server deletes an expired token Secret when it next processes that Secret, which can take 5.5 hours. " +
		"If the Secret still exists 12 hours after it expired, the server is not cleaning up, and this rule reports a warning.",
	Fix:    "If the Secret is still there 12 hours after it expired, check the pods and the logs of the ignition server in the namespace of the hosted control plane.",
	Source: "HyperShift token rotation: deletion at the next event after the expiry",
	Fails: example("", sampleSettled+
		secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z", "ignition-token-expiration-timestamp: 2026-09-20T08:00:00Z")),
	Passes: example("", sampleSettled+
		secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z", "ignition-token-expiration-timestamp: 2026-09-20T12:00:00Z")),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	for _, s := range p.Secrets {
		if !s.Expired(p.Timer().NowFor(s.Expires)) || isMaintainedByOperator(p, s) {
			continue
		}
		out.Report(lingeringTokenFinding(p, s))
	}
	noteMissingSecrets(p, out)
})}

func lingeringTokenFinding(p *nodepool.Pool, s *nodepool.Secret) model.Finding {
	if s.Expires.IsZero() {
		return secretFinding(p, s, expiryAnnotation(s), "the expiry annotation of this token Secret is not a valid time, so HyperShift's ignition server treats the Secret as expired, but has not deleted it yet")
	}

	expiredFor := p.Timer().Age(s.Expires, formatDuration)
	f := secretFinding(p, s, expiryAnnotation(s), fmt.Sprintf("this token Secret expired %s ago and still exists; this is normal, because HyperShift's ignition server can take hours to delete it", expiredFor))
	if p.Timer().Passed(s.Expires.Add(expiredTokenGracePeriod)) {
		f.Severity = model.Warning
		f.Message = fmt.Sprintf("this token Secret expired %s ago, and HyperShift's ignition server should have deleted it by now; check that the server is running", expiredFor)
	}
	return f
}
