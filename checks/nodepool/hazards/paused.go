package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var paused = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/paused", Severity: model.Warning,
	Title:  "The pool is paused: its secrets are not maintained",
	Why:    "While a pool is paused, the operator neither creates secrets nor refreshes user-data, so new machines fail to boot after the next token rotations. Secret cleanup still runs: an operator without a rollout hash removes the deployed payload's secrets as soon as a change is pending.",
	Fix:    "Keep pauses shorter than the 5.5 hours of a token rotation; end the pause before scaling up.",
	Source: "HyperShift spec.pausedUntil; NodePool Rollout State Machine, Secret Janitor",
	Fails:  example("", samplePool, "  clusterName: demo", "  clusterName: demo\n  pausedUntil: \"true\""),
	Passes: example("", samplePool, "  clusterName: demo", "  clusterName: demo\n  pausedUntil: \"2026-09-20T08:00:00Z\""),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.Ended() || !p.Paused() {
		return
	}

	at := p.Object.Get("spec", "pausedUntil")
	if losesSecrets(p) {
		f := markAssumed(p, newFinding(p, p.Object, at, "the pool is paused with a change pending, and this operator still removes the secrets of the deployed payload"))
		f.Severity = model.Error
		out.Report(f)
		return
	}

	message := "the pool is paused: nothing rolls and no secret is maintained until the pause ends"
	if p.Outdated == nodepool.Yes {
		message = "the pool is paused with a change pending: nothing rolls and no secret is maintained until the pause ends"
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
