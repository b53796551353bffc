package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// annotationRestored marks a HostedCluster that was restored from a backup.
const annotationRestored = "hypershift.openshift.io/restored-from-backup"

var ignitionReachedLost = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/ignition-reached-lost", Severity: model.Warning,
	Title:  "Nodes are ready, but the pool says that none has fetched its configuration",
	Why:    "The record that a machine reached the ignition server was lost with the token secret, usually in a restore from backup. Without it the operator creates no MachineHealthCheck, so auto-repair is off.",
	Fix:    "Put annotation hypershift.openshift.io/ignition-reached: \"True\" back on the token secret, or roll the pool.",
	Source: "HyperShift, OCPBUGS-77621",
	Fails: example("", sampleCluster+samplePool, "  name: demo\n", "  name: demo\n  annotations: {hypershift.openshift.io/restored-from-backup: \"true\"}\n",
		"  version: 4.18.5\n", "  version: 4.18.5\n  replicas: 2\n", "  conditions:\n", "  conditions:\n"+
			conditionItem("ReachedIgnitionEndpoint", "False", "ignitionNotReached", "")+conditionItem("AllNodesHealthy", "True", "AsExpected", "")),
	Passes: example("", sampleCluster+samplePool, "  conditions:\n", "  conditions:\n"+
		conditionItem("ReachedIgnitionEndpoint", "True", "AsExpected", "")),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	c, _ := p.Conditions.Get(nodepool.ReachedIgnition)
	notReached := c.False() && c.Reason == "ignitionNotReached"
	if p.Ended() || !notReached {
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
		out.Report(newFinding(p, p.Object, c.Value, "nodes are ready, but ReachedIgnitionEndpoint is False after the cluster was restored from a backup: no MachineHealthCheck exists, auto-repair is off"))
	case p.HostedCluster == nil:
		out.Skip(missingCluster(p))
	case runsEffective && finished:
		out.Report(newFinding(p, p.Object, c.Value, "nodes of a finished rollout are ready, but ReachedIgnitionEndpoint is False: no MachineHealthCheck exists, auto-repair is off"))
	}
}}
