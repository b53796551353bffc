package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func zeroMissing() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/zero-missing", Severity: model.Warning,
			Title: "Scale to zero without a count in the status",
			Why: "Cluster API keeps the previous count when the infrastructure reports none. A pool must report 0 explicitly, or scaling to zero " +
				"never completes.",
			Fix:    "Correct the module's replicas output so that it is 0, not null.",
			Source: "CAPTF MachinePool role, replicas (output)",
			Fails:  createExample("pool.yaml", zeroMissingExample),
			Passes: createExample("pool.yaml", zeroMissingExample, "provisioned: true", "provisioned: true\n  replicas: 0"),
		},
		Check: checkZeroMissing,
	}
}

func checkZeroMissing(in *Input, out *model.Sink) {
	for _, g := range in.indexed().groups {
		owner := g.owner(in)
		if owner == nil || !g.hasStatus() || g.object.Get("status", "replicas").Exists() {
			continue
		}
		if desired, ok := owner.replicas.Int(); !ok || desired != 0 {
			continue
		}
		f := g.newFinding(g.object.Get("status"), "MachinePool %s wants 0 replicas but status.replicas is absent: Cluster API keeps the old count and the scaling to zero never ends; 0 must be explicit", owner.object.Name)
		f.Related = []model.Related{{Subject: "MachinePool/" + owner.object.Name, Position: owner.object.At(owner.replicas)}}
		out.Report(f)
	}
}

const zeroMissingExample = poolExample + `spec:
  clusterName: prod
  replicas: 0
  template:
    spec:
      clusterName: prod
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: TerraformMachinePool
        name: workers
---
` + groupExample + `status:
  initialization:
    provisioned: true
`
