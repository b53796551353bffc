package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var topologyNotReconciled = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/topology-not-reconciled", Severity: model.Warning,
	Title: "The Cluster's topology is not reconciled",
	Why: "Cluster API's topology controller applies a Cluster's spec.topology and its ClusterClass to the Cluster's pools. " +
		"While this controller fails, or a lifecycle hook blocks it, your changes may not reach a pool. " +
		"The pool looks up to date, but can start to roll as soon as the cause is fixed.",
	Fix:    "Fix the cause named in the Cluster's TopologyReconciled condition.",
	Source: "Cluster API condition TopologyReconciled of Clusters",
	Fails: example(sampleControlPlane, "name: cp}}\n---", "name: cp}, topology: {version: v1.33.1}}\n"+
		"status: {conditions: [{type: TopologyReconciled, status: \"False\", reason: ReconcileFailed, message: failed to apply patches}]}\n---"),
	Passes: example(sampleControlPlane),
}, Check: func(p *Pool, out *model.Sink) {
	clusterIsBlocker := slices.ContainsFunc(p.health.Blockers, func(b health.Blocker) bool { return b.Object == p.cluster })
	reportedAsBlocker := p.isInState(Blocked) && clusterIsBlocker
	if p.isInState(Deleting) || reportedAsBlocker {
		return
	}
	for _, problem := range p.health.Ruled(health.ApplyClass, health.LifecycleHooks) { // the faults from topologyFaults
		out.Report(p.health.Finding(problem, "changes to Cluster "+p.Cluster+" may not have reached this pool: "+problem.Message))
	}
}}
