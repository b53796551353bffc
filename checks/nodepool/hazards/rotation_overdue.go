package hazards

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var rotationOverdue = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/rotation-overdue", Severity: model.Warning,
	Title: "The token that a NodePool's machines boot with has not been rotated for more than 11 hours",
	Why: "A new HyperShift machine needs the token in the pool's token Secret to download its ignition payload. The ignition server replaces this token every 5.5 hours. " +
		"A token that is older than 11 hours shows that HyperShift has stopped maintaining the pool's Secrets, so new machines may fail to boot.",
	Fix:    "Check that the ignition server and the HyperShift operator are running. Also check whether the NodePool is paused or has a failing condition.",
	Source: "HyperShift token rotation: cache lifetime 11 h, rotation at half of it",
	Fails:  example("", sampleSettled, "2026-09-20T08:00:00Z", "2026-09-19T20:00:00Z"),
	Passes: example("", sampleSettled),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	s, ok := effectiveToken(p, out)
	if !ok || s.Rotated.IsZero() {
		return
	}
	if p.Timer().Passed(s.Rotated.Add(tokenLifetime)) {
		out.Report(markAssumed(p, secretFinding(p, s, s.Object.Get("metadata", "annotations", nodepool.AnnotationRotated), fmt.Sprintf(
			"the token that new machines boot with was last rotated %s ago, although HyperShift's ignition server should rotate it every 5.5 hours; check that the server is running", p.Timer().Age(s.Rotated, formatDuration)))))
	}
}}

// effectiveToken returns the token Secret of the payload that the operator maintains. It adds a note if
// the input is insufficient to find it.
func effectiveToken(p *nodepool.Pool, out *model.Sink) (*nodepool.Secret, bool) {
	if p.IsDeletingOrUnsupported() {
		return nil, false
	}
	if p.EffectiveHash == "" {
		if p.State == nodepool.Undetermined {
			out.Skip(missingHash(p))
		}
		return nil, false
	}

	s, ok := p.Secret(nodepool.TokenSecret, p.EffectiveHash)
	if !ok && !p.Has.Secrets {
		out.Skip(missingSecrets(p))
	}
	return s, ok
}
