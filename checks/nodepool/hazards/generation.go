package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

var unsupportedGeneration = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/unsupported-generation", Severity: model.Warning,
	Title:  "The pool's operator architecture is not supported",
	Why:    "IgnitionPayload objects replace token secrets in a later architecture. The states and rules of this tool do not apply there.",
	Fix:    "Use a newer release of this tool.",
	Source: "HyperShift enhancement on IgnitionPayload",
	Fails: example("", samplePool+`apiVersion: hypershift.openshift.io/v1beta1
kind: IgnitionPayload
metadata: {name: workers, namespace: clusters-demo}
`),
	Passes: example("", samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.State == nodepool.Unsupported {
		out.Report(finding(p, p.Object, model.Value{}, "the state cannot be determined: "+p.Operator.Basis))
	}
}}

var downgradeLeftovers = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/downgrade-leftovers", Severity: model.Warning,
	Title:  "The operator was downgraded, so deferred changes will roll",
	Why:    "An operator without a rollout hash rolls nodes on any payload change, and ignores the annotations of a newer one. Management-side changes that the newer operator deferred now start a rollout.",
	Fix:    "Expect a rollout of every drifted pool, or go back to the newer operator first.",
	Source: "NodePool Rollout State Machine, Annotations",
	Fails:  example("--operator-generation A", samplePool),
	Passes: example("--operator-generation C", samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.Ended() || p.Operator.Value != nodepool.GenerationA {
		return
	}
	h := p.Evidence.Hashes
	keys := hosted.RolloutKeysOf(p.Object)
	var left []string
	for _, l := range []struct {
		what string
		fact nodepool.Fact
	}{
		{keys.Baseline, h.RolloutBaseline}, {keys.InProgress, h.InProgress}, {keys.Target + " on the workload", h.WorkloadTarget},
	} {
		if l.fact.Set() {
			left = append(left, l.what)
		}
	}
	if len(left) == 0 {
		return
	}
	f := finding(p, p.Object, p.Object.Get("metadata", "annotations"), "the operator rolls nodes on any payload change ("+p.Operator.Basis+
		"), but a newer one left "+strings.Join(left, ", ")+": the changes that it deferred roll now")
	f.Assumed = p.Params.Generation != ""
	out.Report(f)
}}

var baselineRemoved = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/baseline-removed", Severity: model.Warning,
	Title:  "The rollout baseline of a settled pool is missing",
	Why:    "The operator assumes that it was just upgraded and records the current configuration as the new baseline. A configuration change made in the meantime never rolls out.",
	Fix:    "If the configuration changed after the annotation was removed, make another change or set a new release to roll it out.",
	Source: "NodePool Rollout State Machine, isOutdated(), Migration behavior",
	Fails:  example("", samplePool+sampleWorkload, "    hypershift.openshift.io/nodePoolCurrentRolloutConfig: 38c2a3cd\n", ""),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	h, v := p.Evidence.Hashes, p.Evidence.Versions
	if p.Ended() || p.Operator.Value == nodepool.GenerationA || !h.RolloutBaseline.Absent() || !h.Completed.Set() {
		return
	}
	switch {
	case !h.WorkloadTarget.Known:
		out.Skip(lackWorkload(p))
	case h.WorkloadTarget.Set() && !v.Requested.Known:
		out.Skip(lackVersion(p))
	case h.WorkloadTarget.Set() && v.Requested.Known && v.Requested.Value == v.Completed.Value:
		out.Report(finding(p, p.Object, p.Object.Get("metadata", "annotations"), "annotation "+hosted.RolloutKeysOf(p.Object, p.Workload.Object).Baseline+
			" is missing although the pool has completed a rollout with it: a configuration change made in the meantime never rolls out"))
	}
}}
