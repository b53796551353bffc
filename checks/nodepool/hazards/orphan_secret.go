package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var orphanSecret = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/orphan-secret", Severity: model.Info,
	Title: "The HyperShift operator will delete an old Secret of a NodePool, or let it expire",
	Why: "HyperShift creates a token Secret and a user data Secret for each version of the nodes' ignition payload. " +
		"The operator's cleanup removes the Secrets of versions that the NodePool no longer uses. " +
		"The cleanup looks at a Secret only when that Secret changes, so an old Secret can remain for hours.",
	Fix:    "You do not need to do anything, unless a machine still has to boot with this Secret.",
	Source: "NodePool Rollout State Machine, Secret Janitor",
	Fails:  example("", sampleSettled+secretItem("user-data-workers-334d04d7", "2026-08-01T09:00:00Z")),
	Passes: example("", sampleSettled),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	for i, v := range p.Verdicts {
		s, ok := p.SecretNamed(v.Name)
		if !ok || !isOrphan(p, v, s) {
			continue
		}
		f := secretFinding(p, s, s.Object.Get("metadata", "name"), "Secret "+v.Name+" is due for routine cleanup: "+strings.Join(v.Because, "; "))
		f.Order = i
		out.Report(markAssumed(p, f))
	}
	noteMissingSecrets(p, out)
})}

// isOrphan reports whether secret cleanup will remove a Secret. It excludes tokens that already expire,
// and the Secrets of the completed payload, which the reconcile itself retires.
func isOrphan(p *nodepool.Pool, v nodepool.Verdict, s *nodepool.Secret) bool {
	completed := p.Evidence.Hashes.Completed
	ofCompleted := completed.Set() && s.Hash == completed.Value
	retiredByReconcile := ofCompleted && p.Outdated != nodepool.No
	if s.HasExpiry || retiredByReconcile {
		return false
	}
	return v.Fate == nodepool.Expiring || v.Fate == nodepool.Deleted
}
