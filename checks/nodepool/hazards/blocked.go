package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

var blocked = checks.Rule[*nodepool.Pool]{Meta: checks.Meta{
	ID: "nodepool/blocked", Severity: checks.Error,
	Title:  "A failing condition stops the operator from reconciling the pool",
	Why:    "Reconciliation stops at this condition, so no secrets are maintained and nothing rolls. Conditions that the operator evaluates later are stale.",
	Fix:    "Fix the cause given in the condition's reason and message.",
	Source: "HyperShift NodePool conditions that end the reconcile",
	Fails: example("", samplePool, "  conditions:\n", "  conditions:\n"+
		condition("ValidReleaseImage", "False", "ValidationFailed", "failed to look up release image")),
	Passes: example("", samplePool),
}, Check: func(p *nodepool.Pool, out *checks.Sink) {
	b, ok := p.Blocked()
	if p.Ended() || !ok {
		return
	}
	then := "later conditions are stale"
	switch {
	case b.Over:
		then = "the pool was edited since"
	case b.Ahead:
		then = "the pool is not reconciled until the release is reverted"
	}
	f := finding(p, p.Object, b.Value, b.String()+": "+then)
	f.Subject = b.Type
	for _, later := range p.Conditions.Blocking() {
		if later.Type != b.Type {
			f.Related = append(f.Related, related(p.Object, later.Value, later.Type, "is False as well, but may be stale: "+later.Summary()))
		}
	}
	out.Report(f)
}}
