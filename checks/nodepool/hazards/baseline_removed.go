package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var baselineRemoved = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/baseline-removed", Severity: model.Warning,
	Title: "The annotation that the HyperShift operator uses to detect edits is missing from a NodePool",
	Why: "From v0.1.87, the HyperShift operator records a hash of the last configuration that was rolled out in the annotation nodePoolCurrentRolloutConfig, and compares the NodePool with that hash to detect edits. " +
		"If the annotation is missing, the operator assumes that the nodes already have the configuration in the NodePool's spec. " +
		"An edit that you made while the annotation was missing then does not reach the nodes.",
	Fix: "If you edited the NodePool's configuration after the annotation was removed, make another edit or set a new release. " +
		"The rollout of that change also delivers the earlier edit.",
	Source: "NodePool Rollout State Machine, isOutdated(), Migration behavior",
	Fails:  example("", samplePool+sampleWorkload, "    hypershift.openshift.io/nodePoolCurrentRolloutConfig: 38c2a3cd\n", ""),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	hashes := p.Evidence.Hashes
	versions := p.Evidence.Versions
	if p.IsDeletingOrUnsupported() || p.Operator.Value == nodepool.GenerationA { // A records no baseline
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
		out.Report(newFinding(p, p.Object, p.Object.Get("metadata", "annotations"), "annotation "+nodepool.AnnotationBaseline+
			" was removed from the NodePool. The HyperShift operator needs this annotation to detect edits, so a configuration change that you make while the annotation is missing reaches the nodes only with a later rollout"))
	}
}}
