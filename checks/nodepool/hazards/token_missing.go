package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var tokenMissing = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/token-missing", Severity: model.Error,
	Title:  "The token secret of the payload in use does not exist",
	Why:    "The ignition server identifies a payload by its token secret. Without it every new machine gets HTTP 511 and never joins.",
	Fix:    fix.TokenMissing,
	Source: "NodePool Rollout State Machine, resolveEffectiveHash",
	CEL:    celDeleted("token"),
	Fails:  example("", sampleSettled, "name: token-workers-c3481e6f", "name: token-workers-00000000"),
	Passes: example("", sampleSettled),
}, Check: unlessEnded(func(p *nodepool.Pool, out *model.Sink) {
	reportFaults(p, out, "nodepool/token-missing", missingSecrets)
})}
