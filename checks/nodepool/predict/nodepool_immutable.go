package predict

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var immutable = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-immutable", Severity: model.Error,
	Title:  "Immutable field of a NodePool changes",
	Why:    "The API server rejects changes to the HostedCluster, the platform type, the architecture and the upgrade type of a NodePool.",
	Fix:    "Create a NodePool with the new values and remove the old one.",
	Source: "HyperShift NodePool API",
	Fails:  example(samplePool, samplePool, "upgradeType: Replace", "upgradeType: InPlace"),
	Passes: example(samplePool, samplePool),
}, Check: eachPool(checkImmutable)}

func checkImmutable(p *pool, out *model.Sink) {
	changed := p.refused()
	if len(changed) == 0 {
		return
	}
	f := p.finding(changed[0], "the API server rejects the change: %s", p.refusedText())
	f.Fix = &model.Fix{Description: "create a NodePool with the new values and remove this one"}
	out.Report(f)
}
