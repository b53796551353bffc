package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var workloadMissing = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/workload-missing", Severity: model.Warning,
	Title: "The MachineDeployment or MachineSet of a NodePool does not exist",
	Why: "HyperShift manages the machines of a NodePool through a MachineDeployment, or through a MachineSet if the pool upgrades in place. " +
		"While that object is missing, the pool can neither replace machines nor scale. The HyperShift operator creates the object again when it next reconciles the NodePool.",
	Fix:    "Find out who deleted the MachineDeployment or MachineSet. If it does not come back, check the NodePool's conditions.",
	Source: "NodePool Rollout State Machine, CAPI Propagation",
	Fails:  example("", samplePool+otherWorkload),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	missing := p.ManagesMachines && p.Workload == nil
	if !missing || p.IsDeletingOrUnsupported() {
		return
	}

	switch {
	case !p.Has.Workload:
		out.Skip(missingWorkload(p))
	case hadWorkload(p):
		when := "the HyperShift operator recreates it on the next reconcile"
		if p.Paused() {
			when = "the HyperShift operator recreates it only after the pool is unpaused"
		}
		out.Report(newFinding(p, p.Object, model.Value{}, p.WorkloadName()+" does not exist in namespace "+p.ControlPlaneNamespace+", so the pool can neither replace machines nor scale; "+when))
	}
}}

// otherWorkload is a complete list that lacks the example pool's MachineDeployment.
const otherWorkload = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeploymentList
items:
- metadata: {name: other, namespace: clusters-demo, annotations: {hypershift.openshift.io/nodePool: clusters/other}}
`

// hadWorkload reports whether the operator ever created a workload for the pool. A new pool has none
// yet.
func hadWorkload(p *nodepool.Pool) bool {
	hashes := p.Evidence.Hashes
	versions := p.Evidence.Versions
	hasHash := hashes.Completed.Set() || hashes.InProgress.Set()
	return hasHash || versions.Completed.Set()
}
