package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

var rollingUpdate = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-rolling-update", Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessRolled,
	Title:  "Rolling update that can neither add nor remove a node",
	Why:    "With maxSurge 0 and maxUnavailable 0 a rolling update can neither add a node nor remove one, so it never progresses.",
	Fix:    "Set maxSurge or maxUnavailable above 0.",
	Source: "HyperShift NodePool API",
	Fails:  example(samplePool, "", "upgradeType: Replace", zeroSurgeStrategy+"0"),
	Passes: example(samplePool, "", "upgradeType: Replace", zeroSurgeStrategy+"1"),
}, Check: eachPool(checkRollingUpdate)}

// checkRollingUpdate assumes the defaults maxSurge 1 and maxUnavailable 0.
func checkRollingUpdate(p *pool, out *model.Sink) {
	strategy := poolspec.OwnStrategy(p.after)
	removesNone := strategy.MaxUnavailable.Text == "" || strategy.MaxUnavailable.IsZero()
	if !strategy.MaxSurge.IsZero() || !removesNone {
		return
	}
	f := p.finding(strategy.MaxSurge.At, "maxSurge and maxUnavailable are both 0, so a rolling update can never replace a node")
	f.Fix = &model.Fix{Description: "set maxSurge or maxUnavailable above 0"}
	out.Report(f)
}

// zeroSurgeStrategy is example text to which the value of maxUnavailable is appended.
const zeroSurgeStrategy = `upgradeType: Replace
    replace:
      strategy: RollingUpdate
      rollingUpdate:
        maxSurge: 0
        maxUnavailable: `
