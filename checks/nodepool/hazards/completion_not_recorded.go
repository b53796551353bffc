package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var completionNotRecorded = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/completion-not-recorded", Severity: model.Warning,
	Title: "All machines are updated, but the NodePool does not record the rollout as complete",
	Why: "When the last machine is updated, the HyperShift operator writes the new version and configuration hash to the NodePool. A delay of one reconcile is normal. " +
		"If the delay lasts, the NodePool is paused or blocked, or the operator counts the updated machines differently from Cluster API. The NodePool then keeps reporting the old version or configuration.",
	Fix:    "Wait for the next reconcile. If the finding remains, check the NodePool's conditions and the logs of the HyperShift operator. With Cluster API v1.14 or later, the operator needs to be v0.1.87 or later.",
	Source: "NodePool Rollout State Machine, Status Reconciliation",
	Fails: example("--assume hash=8d3fc104 --assume rolloutHash=9db67280 --assume rolloutHashWithoutVersion=38c2a3cd", samplePool+sampleWorkload,
		"dataSecretName: user-data-workers-c3481e6f", "dataSecretName: user-data-workers-8d3fc104"),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if !p.ManagesMachines || p.IsDeletingOrUnsupported() {
		return
	}
	if p.Rollout.Complete == nodepool.Unknown || p.Rollout.Complete == "" {
		out.Skip(missingWorkload(p))
	}
	reportFaults(p, out, "nodepool/completion-not-recorded", missingWorkload)
}}
