package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var onDeleteOld = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/on-delete-old", Severity: model.Warning,
	Title:  "Outdated machines must be deleted manually",
	Why:    "With the OnDelete strategy, a machine is replaced only when you delete it. Some providers leave the instances of a MachinePool to you too. Forgotten machines keep their old version and configuration, and a cluster upgrade waits for them.",
	Fix:    "Delete the old Machines one by one, or use the strategy RollingUpdate. First save their local data, and before each deletion make sure that the other machines are available.",
	Source: "Cluster API rollout strategy of MachineDeployments",
	Fails:  example(samplePool, "RollingUpdate", "OnDelete"),
	Passes: example(samplePool),
}, Check: func(p *Pool, out *model.Sink) {
	waits := p.isReplacedByHand() && p.outdatedCount() != 0
	if !waits || p.isInState(Deleting) {
		return
	}
	if reason := p.comparison.manualReplacementReason; reason != "" {
		f := p.newFinding(objectField{p.Object, p.infrastructureRef()}, plural.Are(p.outdatedCount(), "machine")+" out of date and will not be replaced automatically: "+reason)
		f.Fix = &model.Fix{Description: p.manualReplacementHold(reason).Advice}
		out.Report(f)
		return
	}
	at := p.Object.Get("spec", "rollout", "strategy", "type")
	f := p.newFinding(objectField{p.Object, at}, plural.Are(p.outdatedCount(), "machine")+" out of date and will not be replaced until deleted manually (strategy OnDelete)")
	if advice := health.AdviceIfOutdatedMustStay(p.health); advice != "" { // The rule's own fix deletes them all.
		f.Fix = &model.Fix{Description: advice}
	}
	out.Report(f)
}}
