package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var countersDisagree = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/counters-disagree", Severity: model.Warning,
	Title: "Cluster API's old and new replica counters disagree about whether a rollout is complete",
	Why: "Cluster API counts the updated machines of a MachineDeployment in two ways: with the v1beta1 field updatedReplicas, and with the v1beta2 field upToDateReplicas. " +
		"The v1beta1 counters can show a complete rollout while old machines still exist. " +
		"A HyperShift operator that reads only the v1beta1 counters then reports the new version on the NodePool too early.",
	Fix:    "To see whether the rollout is complete, read upToDateReplicas in the status of the MachineDeployment.",
	Source: "HyperShift, OCPBUGS-77922",
	Fails: example("", samplePool+sampleWorkload, wellknown.ClusterAPIV1Beta2, wellknown.ClusterAPIV1Beta1,
		"availableReplicas: 2, upToDateReplicas: 2}", "availableReplicas: 2, updatedReplicas: 2, v1beta2: {upToDateReplicas: 1, availableReplicas: 2}}"),
	Passes: example("", samplePool+sampleWorkload, wellknown.ClusterAPIV1Beta2, wellknown.ClusterAPIV1Beta1,
		"availableReplicas: 2, upToDateReplicas: 2}", "availableReplicas: 2, updatedReplicas: 2, v1beta2: {upToDateReplicas: 2, availableReplicas: 2}}"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	replacesMachines := p.ManagesMachines && p.UpgradeType != "InPlace"
	if !replacesMachines || p.IsDeletingOrUnsupported() {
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
	if !disagree {
		return
	}
	if p.KubeletsCountAsOutdated() {
		return // a kubelet that reports another version than the spec makes upToDateReplicas wrong
	}

	message := "the MachineDeployment's v1beta1 counters show a complete rollout, but its v1beta2 counters (upToDateReplicas) do not"
	if v1beta2Complete {
		message = "the MachineDeployment's v1beta2 counters (upToDateReplicas) show a complete rollout, but its v1beta1 counters do not"
	}

	consequence := "the HyperShift operator records the rollout as complete only when both agree"
	switch {
	case p.Operator.DualHash():
		consequence = "the HyperShift operator decides by neither, but by the machines that each MachineSet has"
	case p.Workload.Object.Version() == "v1beta2":
		consequence = "the HyperShift operator decides by the v1beta2 counters"
	}

	f := newFinding(p, p.Workload.Object, p.Workload.Object.Get("status"), message+"; "+consequence)
	f.Subject = p.WorkloadName()
	out.Report(f)
}}

// completionByCounters reports whether each set of counters shows a complete rollout. hasBoth is false
// if the MachineDeployment has only one set. Both sets share status.replicas. Where the others are depends on
// its API version:
//
//	API version  v1beta1 counters           v1beta2 counters
//	v1beta1      status                     status.v1beta2 (the Native fields of Counters)
//	v1beta2      status.deprecated.v1beta1  status
func completionByCounters(w *nodepool.Workload) (v1beta1Complete, v1beta2Complete, hasBoth bool) {
	status := w.Object.Get("status")
	c := w.Counters
	topLevelComplete := allEqualDesired(c, c.Updated, c.Total, c.Available)
	if w.Object.Version() != "v1beta2" {
		v1beta2Complete = allEqualDesired(c, c.NativeUpdated, c.Total, c.NativeAvailable)
		return topLevelComplete, v1beta2Complete, c.HasNative
	}

	legacy := status.Get("deprecated", "v1beta1")
	updated := legacy.Get("updatedReplicas").Count()
	available := legacy.Get("availableReplicas").Count()
	if updated == nil && available == nil {
		return false, false, false
	}
	return allEqualDesired(c, updated, c.Total, available), topLevelComplete, true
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
