package hazards

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

var formulaChanged = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/formula-changed", Severity: model.Warning,
	Title: "A new HyperShift operator computes a different hash, and concludes that you edited the NodePool",
	Why: "Some builds of the HyperShift operator detect edits by comparing a hash of the NodePool's configuration with the hash in the annotation nodePoolCurrentRolloutConfig. " +
		"A newer build adds the API server's endpoint to the hash, so the two hashes differ although nobody edited the NodePool. " +
		"If the same upgrade also changes the nodes' ignition payload, for example the HAProxy image, the nodes are replaced. Otherwise the operator only updates the annotation.",
	Fix: "Pause the NodePools that must not roll yet. On your other management clusters, you can avoid the rollout by upgrading the HyperShift operator in two steps. " +
		"First install a build that computes the new hash but leaves the ignition payload unchanged. When the annotation has changed on every NodePool, install the final build.",
	Source: "HyperShift pull requests 8698, 9797 and 9818",
	Fails:  formulaExample("2862414f", "a9ac72f5"),
	Passes: formulaExample("2862414f", "f907c476"),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	endpoint, changed := p.AppendedEndpoint()
	if !changed {
		return
	}

	edited := "the pool"
	if p.Versions.Requested.Set() && !p.Versions.Completed.Is(p.Versions.Requested.Value) {
		edited = "the pool's configuration" // these hashes leave the release out
	}

	message := fmt.Sprintf("the HyperShift operator's hash formula changed, so the operator sees an edit although nobody edited %s, and may replace the nodes. "+
		"The new hash %s differs from the recorded hash %s only because it also covers the API server's endpoint settings (%q)",
		edited, p.Hashes.RolloutWithoutVersion.Value, p.Hashes.RolloutBaseline.Value, endpoint)
	f := newFinding(p, p.Object, p.Object.Get("metadata", "annotations", hosted.RolloutKeysOf(p.Object).Baseline), message)
	f.Fix = &model.Fix{Description: "pause the pools that must not roll yet; on other management clusters, " +
		"first install an operator build that changes only the hash formula, and then the build that changes the nodes' payload"}
	out.Report(markAssumed(p, f))
})}

func formulaExample(baseline, wanted string) model.Example {
	return example("", sampleCluster+samplePool+sampleWorkload, "38c2a3cd", baseline,
		`UpdatingConfig, status: "False"`, `UpdatingConfig, status: "True", message: "Updating config in progress. Target config: `+wanted+`"`)
}
