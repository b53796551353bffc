package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

var baselineRemoved = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/baseline-removed", Severity: model.Warning,
	Title:  "The rollout baseline of a settled pool is missing",
	Why:    "The operator assumes that it was just upgraded and records the current configuration as the new baseline. A configuration change made in the meantime never rolls out.",
	Fix:    "If the configuration changed after the annotation was removed, make another change or set a new release to roll it out.",
	Source: "NodePool Rollout State Machine, isOutdated(), Migration behavior",
	Fails:  example("", samplePool+sampleWorkload, "    hypershift.openshift.io/nodePoolCurrentRolloutConfig: 38c2a3cd\n", ""),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	hashes := p.Evidence.Hashes
	versions := p.Evidence.Versions
	if p.Ended() || p.Operator.Value == nodepool.GenerationA { // A records no baseline
		return
	}
	if !hashes.RolloutBaseline.Absent() || !hashes.Completed.Set() {
		return
	}

	// A target on the workload proves that an operator which records baselines has rolled this pool.
	switch {
	case !hashes.WorkloadTarget.Known:
		out.Skip(missingWorkload(p))
	case hashes.WorkloadTarget.Set() && !versions.Requested.Known:
		out.Skip(missingVersion(p))
	case hashes.WorkloadTarget.Set() && versions.Requested.Is(versions.Completed.Value):
		out.Report(newFinding(p, p.Object, p.Object.Get("metadata", "annotations"), "annotation "+hosted.RolloutKeysOf(p.Object, p.Workload.Object).Baseline+
			" is missing although the pool has completed a rollout with it: a configuration change made in the meantime never rolls out"))
	}
}}
