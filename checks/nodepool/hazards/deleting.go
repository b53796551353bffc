package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const deletionLine = "  deletionTimestamp: 2026-09-20T09:00:00Z\n"

var deleting = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/deleting", Severity: model.Info,
	Title:  "The pool or its hosted cluster is being deleted",
	Why:    "A pool that is being deleted has no rollout state. Its secrets stay until the last machine is deleted. When the cluster is deleted, secret cleanup expires the tokens and deletes the user-data.",
	Fix:    "Nothing.",
	Source: "HyperShift NodePool deletion; Secret Janitor",
	Fails:  example("", samplePool, "  generation: 4\n", "  generation: 4\n"+deletionLine),
	Passes: example("", samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	switch {
	case p.PoolDeleting():
		out.Report(newFinding(p, p.Object, p.Object.Get("metadata", "deletionTimestamp"),
			"the pool is being deleted; its secrets stay until its last machine is gone"))
	case p.ClusterDeleting():
		out.Report(newFinding(p, p.HostedCluster, p.HostedCluster.Get("metadata", "deletionTimestamp"),
			"HostedCluster "+p.ClusterName+" is being deleted; secret cleanup expires the tokens and deletes the user-data of its pools"))
	}
}}
