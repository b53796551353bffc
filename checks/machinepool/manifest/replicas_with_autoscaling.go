package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func replicasWithAutoscaling() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/replicas-with-autoscaling", Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessWorse,
			Title: "A Cluster's topology sets replicas for an autoscaled machine pool",
			Why: "If a machine pool in a Cluster's spec.topology sets replicas, Cluster API's topology controller writes that value to the " +
				"MachinePool on every reconcile. For an autoscaled pool, the Cluster API Terraform provider (CAPTF) writes the size of the " +
				"cloud's scaling group to the same field. The two controllers then overwrite each other endlessly.",
			Fix: "Remove replicas from the pool's entry in spec.topology.workers.machinePools. If you want a fixed size instead, remove the pool's " +
				"min-size and max-size annotations.",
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
	f := p.newFinding(p.replicas, "the Cluster's topology sets replicas for a pool that has autoscaler annotations. "+
		"Cluster API then resets the MachinePool to that value on every reconcile, and overwrites the size that autoscaling chose")
	f.Fix = &model.Fix{Description: "remove replicas from the pool's entry in spec.topology.workers.machinePools"}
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
