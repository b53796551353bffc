package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var countersDisagree = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/counters-disagree", Severity: model.Warning,
	Title:  "The v1beta1 and v1beta2 replica counters disagree about completion",
	Why:    "Cluster API counts updated replicas in two ways. The old counters can say complete while machines of the previous template are still there; operators that check the old ones alone report a version too early.",
	Fix:    "Trust the v1beta2 counters (upToDateReplicas).",
	Source: "HyperShift, OCPBUGS-77922",
	Fails: example("", samplePool+sampleWorkload, wellknown.ClusterAPIV1Beta2, wellknown.ClusterAPIV1Beta1,
		"availableReplicas: 2, upToDateReplicas: 2}", "availableReplicas: 2, updatedReplicas: 2, v1beta2: {upToDateReplicas: 1, availableReplicas: 2}}"),
	Passes: example("", samplePool+sampleWorkload, wellknown.ClusterAPIV1Beta2, wellknown.ClusterAPIV1Beta1,
		"availableReplicas: 2, upToDateReplicas: 2}", "availableReplicas: 2, updatedReplicas: 2, v1beta2: {upToDateReplicas: 2, availableReplicas: 2}}"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	replacesMachines := p.Automated && p.UpgradeType != "InPlace"
	if !replacesMachines || p.Ended() {
		return
	}
	if p.Workload == nil {
		if !p.Has.Workload {
			out.Skip(missingWorkload(p))
		}
		return
	}

	v1beta1Complete, v1beta2Complete, hasBoth := completionByCounters(p.Workload)
	disagree := hasBoth && v1beta1Complete != v1beta2Complete
	if !disagree || conditions.AnyKubeletDiffers(p.Workload.Object) { // that makes upToDateReplicas wrong
		return
	}

	message := "the v1beta1 counters say complete, the v1beta2 counters (upToDateReplicas) do not; the operator needs both"
	if v1beta2Complete {
		message = "the v1beta2 counters (upToDateReplicas) say complete, the v1beta1 ones do not; the operator needs both"
	}
	if p.Workload.Object.Version() == "v1beta2" {
		message = message[:len(message)-len("the operator needs both")] + "the operator looks at the v1beta2 counters"
	}

	f := newFinding(p, p.Workload.Object, p.Workload.Object.Get("status"), message)
	f.Subject = p.WorkloadName()
	out.Report(f)
}}

// completionByCounters reports whether the workload is complete according to its v1beta1 and its
// v1beta2 counters. A v1beta1 object has the latter in status.v1beta2 (the Native fields of Counters).
// hasBoth is false if the workload has only one set.
func completionByCounters(w *nodepool.Workload) (v1beta1Complete, v1beta2Complete, hasBoth bool) {
	status := w.Object.Get("status")
	c := w.Counters
	if w.Object.Version() != "v1beta2" {
		return allEqualDesired(c, c.Updated, c.Total, c.Available), allEqualDesired(c, c.NativeUpdated, c.NativeAvailable), c.HasNative
	}

	legacy := status.Get("deprecated", "v1beta1")
	updated := legacy.Get("updatedReplicas").Count()
	available := legacy.Get("availableReplicas").Count()
	if updated == nil && available == nil {
		return false, false, false
	}
	return allEqualDesired(c, updated, available), allEqualDesired(c, c.Updated, c.Total, c.Available), true
}

// allEqualDesired reports whether all counts are present and equal spec.replicas.
func allEqualDesired(c nodepool.Counters, counts ...*int) bool {
	for _, n := range counts {
		counted := n != nil && c.Desired != nil
		if !counted || *n != *c.Desired {
			return false
		}
	}
	return true
}
