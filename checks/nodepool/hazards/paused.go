package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var paused = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/paused", Severity: model.Warning,
	Title: "A NodePool is paused, so the Secrets that its machines boot from are not refreshed",
	Why: "A new HyperShift machine needs a token from the pool's user data Secret to download its ignition payload, and that token is replaced every 5.5 hours. " +
		"While the NodePool is paused, the HyperShift operator does not write the new token to the Secret, so after 5.5 to 11 hours new machines fail to boot. " +
		"The operator's cleanup of old Secrets continues during a pause. " +
		"If a change is pending, an operator before v0.1.87 can therefore remove the Secrets that the pool still uses.",
	Fix:    "To make sure that new machines can boot, keep a pause shorter than 5.5 hours, and remove spec.pausedUntil before you scale the pool up. Any change that is waiting then rolls the pool, unless you revert it first.",
	Source: "HyperShift spec.pausedUntil; NodePool Rollout State Machine, Secret Janitor",
	Fails:  example("", samplePool, "  clusterName: demo", "  clusterName: demo\n  pausedUntil: \"true\""),
	Passes: example("", samplePool, "  clusterName: demo", "  clusterName: demo\n  pausedUntil: \"2026-09-20T08:00:00Z\""),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.IsDeletingOrUnsupported() || !p.Paused() {
		return
	}

	at := p.Object.Get("spec", "pausedUntil")
	if losesSecrets(p) {
		f := markAssumed(p, newFinding(p, p.Object, at, "the pool is paused with a change pending. The HyperShift operator's cleanup continues during the pause, "+
			"and can remove the Secrets that the pool's new machines need to boot"))
		f.Severity = model.Error
		out.Report(f)
		return
	}

	message := "the pool is paused: until the pause ends, nothing rolls, and the HyperShift operator does not refresh the Secrets that new machines boot from"
	if p.Outdated == nodepool.Yes {
		message = "the pool is paused with a change pending: until the pause ends, nothing rolls, and the HyperShift operator does not refresh the Secrets that new machines boot from"
	}
	out.Report(newFinding(p, p.Object, at, message))
}}

// losesSecrets reports whether secret cleanup may remove the Secrets of the deployed payload. Operator
// generation A keeps only those of the current hash.
func losesSecrets(p *nodepool.Pool) bool {
	if p.Operator.Value != nodepool.GenerationA || p.State != nodepool.WillRoll {
		return false
	}
	return p.Evidence.Hashes.Deployed.Set() && nodepool.JanitorWorks(p) != nodepool.No
}
