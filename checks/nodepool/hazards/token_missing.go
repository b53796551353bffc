package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var tokenMissing = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/token-missing", Severity: model.Error,
	Title: "The token Secret that a NodePool's new machines need does not exist",
	Why: "A new HyperShift machine downloads its ignition payload from the ignition server, which looks up the machine's token in the pool's token Secret. " +
		"Without that Secret, the server answers every new machine with HTTP 511, and the machine never joins the cluster.",
	Fix:    fix.TokenMissing,
	Source: "NodePool Rollout State Machine, resolveEffectiveHash",
	CEL:    celDeleted("token"),
	Fails:  example("", sampleSettled, "name: token-workers-c3481e6f", "name: token-workers-00000000"),
	Passes: example("", sampleSettled),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	reportFaults(p, out, "nodepool/token-missing", missingSecrets)
})}
