package pools

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var deletionBlocked = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/deletion-blocked", Severity: model.Warning,
	Title:  "The pool's deletion does not finish",
	Why:    "A pool is deleted after its last machine. A blocked drain, a deletion hook, a pause or a provider error keeps it, and the machines keep running. Without a known blocker, the rule waits until nothing has been deleted for 30 minutes, or for an hour if only the Cluster is being deleted.",
	Fix:    "Fix the cause named in the message, or read the logs of the controller that owns the finalizer. Removing a finalizer by hand can leave instances behind.",
	Source: "Deletion timestamps, finalizers and conditions of the pool, its Cluster and its Machines",
	Fails:  example(samplePool, "{name: md-0, namespace: default, ", `{name: md-0, namespace: default, deletionTimestamp: "2026-09-20T09:05:00Z", `),
	Passes: example(samplePool, "{name: md-0, namespace: default, ", `{name: md-0, namespace: default, deletionTimestamp: "2026-09-20T10:25:00Z", `),
}, Check: func(p *Pool, out *model.Sink) {
	if f, stuck := p.health.DeletionFinding(); stuck {
		out.Report(f)
	}
}}
