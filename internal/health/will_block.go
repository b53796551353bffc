package health

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var willBlockRule = model.Rule[*Report]{Meta: model.Meta{
	ID: "rollout/will-block", Severity: model.Warning,
	Title: "A problem would block the next rollout",
	Why: "Some problems do no harm while no machine has to be replaced, for example a paused Machine, an unhealthy node, or an etcd cluster that the controller cannot inspect. " +
		"The same problems can stop the pool's next upgrade, scaling or remediation.",
	Fix:    "Fix the problem before the next change to the pool.",
	Source: "Cluster API conditions, preflight checks and annotation cluster.x-k8s.io/paused",
	Fails:  example("  name: md-0-a-0\n", "  name: md-0-a-0\n  annotations: {cluster.x-k8s.io/paused: \"\"}\n"),
	Passes: example(),
}, Check: func(r *Report, out *model.Sink) {
	if len(r.Latent) > 0 && !r.Deleting() {
		out.Report(r.BlockerFinding("the next rollout may be blocked by ", r.Latent))
	}
}}
