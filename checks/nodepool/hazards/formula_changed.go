package hazards

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

var formulaChanged = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/formula-changed", Severity: model.Warning,
	Title: "The operator's hash formula changed, and nobody edited the pool",
	Why: "A newer operator appends the API endpoint to the rollout hash, but keeps a baseline that was computed without it, so it sees a configuration change. " +
		"If the same upgrade also changes the payload, such as the HAProxy image, the nodes are replaced. Otherwise it only updates the baseline.",
	Fix: "Pause the pools that must not roll yet. On other management clusters, upgrade in two steps: first to a build with the new formula and the same payload, " +
		"then to the rest once every baseline has changed.",
	Source: "HyperShift pull requests 8698, 9797 and 9818",
	Fails:  formulaExample("2862414f", "a9ac72f5"),
	Passes: formulaExample("2862414f", "f907c476"),
}, Check: unlessEnded(func(p *nodepool.Pool, out *model.Sink) {
	endpoint, changed := p.AppendedEndpoint()
	if !changed {
		return
	}

	edited := "the pool"
	if p.Versions.Requested.Set() && !p.Versions.Completed.Is(p.Versions.Requested.Value) {
		edited = "the pool's configuration" // these hashes leave the release out
	}

	message := fmt.Sprintf("the operator's hash formula changed, and nobody edited %s: the rollout hash %s is the baseline %s with the endpoint %q appended",
		edited, p.Hashes.RolloutWithoutVersion.Value, p.Hashes.RolloutBaseline.Value, endpoint)
	f := newFinding(p, p.Object, p.Object.Get("metadata", "annotations", hosted.RolloutKeysOf(p.Object).Baseline), message)
	f.Fix = &model.Fix{Description: "pause the pools that must not roll yet; elsewhere, install the new formula first and change the payload in a second upgrade"}
	out.Report(markAssumed(p, f))
})}

func formulaExample(baseline, wanted string) model.Example {
	return example("", sampleCluster+samplePool+sampleWorkload, "38c2a3cd", baseline,
		`UpdatingConfig, status: "False"`, `UpdatingConfig, status: "True", message: "Updating config in progress. Target config: `+wanted+`"`)
}
