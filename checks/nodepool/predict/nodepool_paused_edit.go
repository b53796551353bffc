package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const samplePausedPool = samplePool + "  pausedUntil: \"true\"\n"

var pausedEdit = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-paused-edit", Severity: model.Warning, NeedsBase: true,
	Title: "Editing a paused NodePool invalidates the Secrets that its machines boot from",
	Why: "The HyperShift operator cleans up a NodePool's token and user-data Secrets even while the pool is paused. After an edit, an operator before v0.1.87 " +
		"deletes the Secrets of the old configuration or lets them expire, and creates the Secrets of the new configuration only when the pause ends. Until then, no new machine can boot.",
	Fix:    "Make the edit in the same commit that removes spec.pausedUntil.",
	Source: "HyperShift operator: the secret janitor",
	Fails:  example(samplePausedPool, samplePausedPool, "4.18.5", "4.18.6"),
	Passes: example(samplePool, samplePausedPool, "4.18.5", "4.18.6"),
}, Check: eachPool(checkPausedEdit)}

func checkPausedEdit(p *pool, out *model.Sink) {
	if p.basePool == nil || !p.paused() {
		return
	}
	if p.operator().DualHash() || nodepool.JanitorWorks(p.basePool) == nodepool.No {
		return
	}

	if slices.ContainsFunc(p.effects(), effect.changesPayload) {
		out.Report(p.finding(p.after.Get("spec", "pausedUntil"),
			"the nodes' configuration or release changes while the pool is paused, so no new machine can boot: the HyperShift operator deletes or expires the current token and user-data Secrets, and creates new ones only after the pause"))
	}
}
