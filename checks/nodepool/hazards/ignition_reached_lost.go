package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// annotationRestored marks a HostedCluster that was restored from a backup.
const annotationRestored = "hypershift.openshift.io/restored-from-backup"

const autoRepairIsOff = ". The HyperShift operator therefore creates no MachineHealthCheck, so auto-repair is off"

var ignitionReachedLost = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/ignition-reached-lost", Severity: model.Warning,
	Title: "Auto-repair is off, because a NodePool has lost the record that its machines booted",
	Why: "When a machine first downloads its ignition payload, HyperShift records that in an annotation on the pool's token Secret. " +
		"The annotation is lost if the Secret is created again, usually in a restore from a backup. " +
		"Without the annotation, the HyperShift operator creates no MachineHealthCheck, so unhealthy nodes are not replaced. " +
		"A MachineHealthCheck that already exists keeps working, so the rule skips that case, and pools without autoRepair.",
	Fix:    "To turn auto-repair on again, add the annotation hypershift.openshift.io/ignition-reached: \"True\" to the pool's token Secret. The pool's next rollout also turns it on.",
	Source: "HyperShift, OCPBUGS-77621",
	Fails: example("", sampleCluster+samplePool, "  clusterName: demo\n", "  clusterName: demo\n  management: {autoRepair: true}\n",
		"  name: demo\n", "  name: demo\n  annotations: {hypershift.openshift.io/restored-from-backup: \"true\"}\n",
		"  version: 4.18.5\n", "  version: 4.18.5\n  replicas: 2\n", "  conditions:\n", "  conditions:\n"+
			conditionItem("ReachedIgnitionEndpoint", "False", "ignitionNotReached", "")+conditionItem("AllNodesHealthy", "True", "AsExpected", "")),
	Passes: example("", sampleCluster+samplePool, "  conditions:\n", "  conditions:\n"+
		conditionItem("ReachedIgnitionEndpoint", "True", "AsExpected", "")),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	c, _ := p.Conditions.Get(nodepool.ReachedIgnition)
	notReached := c.False() && c.Reason == "ignitionNotReached"
	if p.IsDeletingOrUnsupported() || !notReached || !awaitsHealthCheck(p) {
		return
	}
	if !conditions.HasReadyNodes(p.Object, p.Rollout.Desired, p.Rollout.Available) {
		return
	}

	restored := false
	if p.HostedCluster != nil {
		_, restored = p.HostedCluster.Annotation(annotationRestored)
	}

	deployed := p.Evidence.Hashes.Deployed
	runsEffective := deployed.Set() && deployed.Value == p.EffectiveHash
	finished := p.Outdated == nodepool.No && p.Rollout.Complete == nodepool.Yes
	switch {
	case restored:
		out.Report(newFinding(p, p.Object, c.Value, "nodes are ready, but ReachedIgnitionEndpoint is False after the cluster was restored from a backup"+autoRepairIsOff))
	case p.HostedCluster == nil:
		out.Skip(missingCluster(p))
	case runsEffective && finished:
		out.Report(newFinding(p, p.Object, c.Value, "the rollout has finished and nodes are ready, but ReachedIgnitionEndpoint is False"+autoRepairIsOff))
	}
}}

// awaitsHealthCheck reports whether the pool asks for a MachineHealthCheck that the operator has not created.
func awaitsHealthCheck(p *nodepool.Pool) bool {
	created, _ := p.Conditions.Get("AutorepairEnabled")
	return poolspec.IsTrue(p.Object.Find("spec", "management", "autoRepair")) && !created.True()
}
