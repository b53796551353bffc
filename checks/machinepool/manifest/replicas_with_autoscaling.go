package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func replicasWithAutoscaling() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/replicas-with-autoscaling", Severity: model.Error,
			Title: "Topology sets replicas of an autoscaled machine pool",
			Why: "The topology controller writes the replicas of a topology entry back on each reconcile. The provider writes the observed " +
				"count of an autoscaled pool to the same field, so the two undo each other without end.",
			Fix:    "Remove replicas from the topology entry, or remove the autoscaling annotations.",
			Source: "CAPTF MachinePool role, Write-back",
			CEL:    celReplicasWithAutoscaling,
			Fails:  createExample("cluster.yaml", replicasWithAutoscalingExample),
			Passes: createExample("cluster.yaml", replicasWithAutoscalingExample, "        replicas: 3\n", ""),
		},
		Check: eachPool(checkReplicasWithAutoscaling),
	}
}

func checkReplicasWithAutoscaling(p *pool, out *model.Sink) {
	if p.declaredIn != inTopology || !p.replicas.Exists() || !p.autoscaling().enabled {
		return
	}
	f := p.newFinding(p.replicas, "replicas is set on an autoscaled pool: the topology controller re-asserts it on each reconcile and fights the count that the provider writes back; leave it unset")
	f.Fix = &model.Fix{Description: "remove replicas from the topology entry"}
	out.Report(f)
}

const replicasWithAutoscalingExample = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: prod
spec:
  topology:
    classRef:
      name: general
    version: v1.33.2
    workers:
      machinePools:
      - class: default-worker
        name: workers
        metadata:
          annotations:
            cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"
            cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
        replicas: 3
`
