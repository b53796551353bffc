package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func replicasOutOfRange() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/replicas-out-of-range", Severity: model.Warning,
			Title: "Replicas of an autoscaled MachinePool are outside its bounds",
			Why: "Only the first apply, before the group has reported a count, clamps replicas into the bounds, and the Cluster API webhook clamps " +
				"only when replicas is not set. Later the value is overwritten by what the group reports.",
			Fix:    "Leave replicas unset, or set a value within the bounds.",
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
	f := p.newFinding(p.replicas, "replicas %d is outside the autoscaling bounds %d to %d: only the first apply clamps it, and the Cluster API webhook clamps only when replicas is not set",
		replicas, scaling.min, scaling.max)
	f.Fix = &model.Fix{Description: "leave replicas unset, or set a value within the bounds"}
	out.Report(f)
}

const replicasOutOfRangeExample = poolExample + `  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "2"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
spec:
  clusterName: prod
  replicas: 1
`
