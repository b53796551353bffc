package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func replicasOutOfRange() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/replicas-out-of-range", Severity: model.Warning,
			Title: "spec.replicas of an autoscaled MachinePool is outside its autoscaling range",
			Why: "A value of spec.replicas outside the range of the autoscaler annotations never takes effect. When the Cluster API Terraform " +
				"provider (CAPTF) first creates the pool, it uses the nearest value within the range. Afterwards, CAPTF overwrites spec.replicas " +
				"with the size of the cloud's scaling group. The Cluster API webhook does not correct a value that you set yourself.",
			Fix:    "Remove spec.replicas from the MachinePool, or set it to a value between the min-size and max-size annotations.",
			Source: "CAPTF MachinePool role, replicas (input)",
			Fails:  createExample("pool.yaml", replicasOutOfRangeExample),
			Passes: createExample("pool.yaml", replicasOutOfRangeExample, "replicas: 1", "replicas: 2"),
		},
		Check: eachPool(checkReplicasOutOfRange),
	}
}

func checkReplicasOutOfRange(p *pool, out *model.Sink) {
	replicas, ok := p.replicas.Int()
	if p.declaredIn != inMachinePool || !ok {
		return
	}
	scaling := p.autoscaling()
	if !scaling.enabled || (replicas >= scaling.min && replicas <= scaling.max) {
		return
	}
	f := p.newFinding(p.replicas, "spec.replicas is %d, which is outside the range of %d to %d in the pool's autoscaler annotations, so the pool will not keep this size",
		replicas, scaling.min, scaling.max)
	f.Fix = &model.Fix{Description: "remove spec.replicas, or set it to a value within the range"}
	out.Report(f)
}

const replicasOutOfRangeExample = poolExample + `  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "2"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
spec:
  clusterName: prod
  replicas: 1
` + templateExample
