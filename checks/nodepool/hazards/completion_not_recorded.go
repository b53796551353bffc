package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var completionNotRecorded = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/completion-not-recorded", Severity: model.Warning,
	Title:  "All machines are updated, but the pool still records the old target",
	Why:    "This is normal for one reconcile. If it persists, the operator does not see the completion: it is paused or blocked, or it counts replicas differently.",
	Fix:    "Wait for the next reconcile, then check the pool's conditions and the operator's logs.",
	Source: "NodePool Rollout State Machine, Status Reconciliation",
	Fails: example("--assume hash=8d3fc104 --assume rolloutHash=9db67280 --assume rolloutHashWithoutVersion=38c2a3cd", samplePool+sampleWorkload,
		"dataSecretName: user-data-workers-c3481e6f", "dataSecretName: user-data-workers-8d3fc104"),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if !p.Automated || p.Ended() {
		return
	}
	if p.Rollout.Complete == nodepool.Unknown || p.Rollout.Complete == "" {
		out.Skip(missingWorkload(p))
	}
	reportFaults(p, out, "nodepool/completion-not-recorded", missingWorkload)
}}
